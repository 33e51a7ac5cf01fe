/* catalog/search/text/letter.c - which characters are simplified to which is what ICU 72 says
 * (Traditional-Simplified, of Unicode's CLDR), with thirty variants that it lacks, such as 峯 and
 * 査; its own transliterator takes 50 ms to begin. */
#include "catalog/search/text/letter.h"

#include <stddef.h>
#include <string.h>

#include <unicode/uchar.h>
#include <unicode/unorm2.h>

#define LATIN_FIRST 0x00e0
#define LATIN_END   0x0180
#define TWO         '*' /* typed as two letters, or no letter: see others */

/* Typed for the letters from LATIN_FIRST on. */
static const char latin[] = "aaaaaa*ceeeeiiiidnooooo*ouuuuy*y" /* U+00E0 */
			    "aaaaaaccccccccddddeeeeeeeeee"     /* U+0100 */
			    "gggggggghhhhiiiiiiiiii**jjkkk"    /* U+011C */
			    "llllllllllnnnnnnnnnoooooo**"      /* U+0139 */
			    "rrrrrrssssssssttttttuuuuuuuuuuuu" /* U+0154 */
			    "wwyyyzzzzzzs";                    /* U+0174 */
_Static_assert(sizeof latin == LATIN_END - LATIN_FIRST + 1, "one for each letter");

static const struct {
	uint16_t letter;
	char typed[3];
} others[] = {
	{0x00e6, "ae"}, {0x00fe, "th"}, {0x0153, "oe"}, {0x0180, "b"}, {0x0188, "c"}, {0x0192, "f"},
	{0x0199, "k"},  {0x019a, "l"},  {0x01a5, "p"},  {0x01ad, "t"}, {0x01b4, "y"}, {0x01b6, "z"},
	{0x01dd, "e"},  {0x0247, "e"},  {0x0249, "j"},  {0x024d, "r"}, {0x0253, "b"}, {0x0254, "o"},
	{0x0256, "d"},  {0x0257, "d"},  {0x0259, "e"},  {0x025b, "e"}, {0x0263, "g"}, {0x0268, "i"},
	{0x0269, "i"},  {0x0272, "n"},  {0x0289, "u"},  {0x028b, "v"}, {0x2c61, "l"},
};

/* clang-format off */
static const uint16_t traditional[] =
	u"㠏㩜䊷䋙䋻䝼䬗䯀䰾䱽䲁䶧丟並乾亂亙亞佇佈佔併來侖侶侷俁係俔俠俬俱倀倆倈倉個們倖倣倫偉側偵"
	u"偽傑傖傘備傢傭傯傳傴債傷傾僂僅僇僉僑僕僞僥僨僱價儀儂億儈儉儐儔儕儘償優儲儷儸儺儻儼兇兌兒"
	u"兗內兩冊冪凈凍凜凱別刪剄則剋剎剗剛剝剮剴創剷劃劇劉劊劌劍劏劑劚勁動勗務勛勝勞勢勩勱勳勵勸"
	u"勻匭匯匱區協卹卻厙厠厭厲厴參叄叢吒吢吳吶吿呂呉咷咼員唄唚唸問啓啞啟啢喎喚喨喪喫喬單喲嗆嗇"
	u"嗊嗎嗚嗩嗶嘆嘍嘔嘖嘗嘜嘩嘮嘯嘰嘵嘸嘽噓噚噝噠噥噦噯噲噴噸噹嚀嚇嚌嚐嚕嚙嚥嚦嚨嚮嚲嚳嚴嚶囀"
	u"囁囂囅囈囉囍囑囓囪圇國圍園圓圖團垵埡埰執堅堊堖堝堯報場塊塋塏塒塗塚塢塤塵塹墊墜墮墳墻墾壇"
	u"壋壎壓壘壙壚壜壞壟壠壢壩壯壺壼壽夠夢夥夾奐奧奩奪奬奮奼妝姊姍姦姪娛婁婦婭媧媯媼媽嫋嫗嫵嫻"
	u"嫿嬀嬈嬋嬌嬙嬝嬡嬤嬪嬰嬸孃孌孫學孿宮寢實寧審寫寬寵寶尅將專尋對導尷屆屍屓屜屢層屨屬岡峯峴"
	u"島峽崍崑崗崙崢崬嵐嶁嶄嶇嶔嶗嶠嶢嶧嶮嶴嶸嶺嶼巋巒巔巖巰帥師帳帶幀幃幗幘幟幣幫幬幹幾庫廁廂"
	u"廄廈廐廚廝廟廠廡廢廣廩廬廳廻弒弔弳張強彆彈彌彎彙彞彥彿後徑從徠復徬徵徹恆恥悅悞悳悵悶悽惡"
	u"惱惲惻愛愜愨愴愷愾慄慇態慍慘慚慟慣慤慪慫慮慳慶慼慾憂憊憐憑憒憚憤憫憮憲憶懃懇應懌懍懞懟懣"
	u"懨懮懲懶懷懸懺懼懾戀戇戔戧戩戰戱戲戶戸拋挩挾捨捫捲掃掄掗掙掛採揀揚換揮搆損搖搗搥搧搨搵搶"
	u"搾摀摑摜摟摯摳摶摺摻撈撏撐撓撚撝撟撢撣撥撫撲撳撻撾撿擁擄擇擊擋擓擔據擠擣擧擬擯擰擱擲擴擷"
	u"擺擻擼擾攄攆攏攔攖攙攛攜攝攢攣攤攪攬敍敎敗敘敵數斂斃斕斬斷於昇時晉晝暈暉暘暢暫暱曄曆曇曉"
	u"曏曖曠曨曬書會朧東枒柵査栢桿梔梘條梟梲棄棖棗棟棧棲棶椏楊楓楨業極榖榪榮榲榿構槍槓槖槤槧槨"
	u"槳樁樂樅樑樓標樞樣樸樹樺橈橋機橢橫檁檉檔檜檝檟檢檣檮檯檳檸檻櫃櫓櫚櫛櫝櫞櫟櫥櫧櫨櫪櫫櫬櫱"
	u"櫳櫸櫺櫻欄權欏欒欖欞欵欽歎歐歛歟歡歲歷歸歿殘殞殤殨殫殮殯殰殲殺殼毀毆毬毿氂氈氌氣氫氬氳氹"
	u"氾汎汙汚決沍沒沖況洩洶浹涇涼淒淚淥淨淪淵淶淺渙減渦測渾湊湞湧湯溈準溝溫溼滄滅滌滎滙滬滯滲"
	u"滷滸滻滾滿漁漚漢漣漬漲漵漸漿潁潑潔潙潛潤潯潰潷潿澀澆澇澗澠澤澦澩澮澱濁濃濕濘濟濤濫濬濰濱"
	u"濺濼濾瀅瀆瀇瀉瀋瀏瀕瀘瀝瀟瀠瀦瀧瀨瀰瀲瀾灃灄灑灕灘灝灠灣灤灧災為烏烴無煉煒煙煢煥煩煬煱熅"
	u"熒熗熱熲熾燁燄燈燉燐燒燙燜營燦燬燭燴燶燻燼燾燿爍爐爛爭爲爺爾牀牆牋牘牽犖犢犧狀狹狽猙猶猻"
	u"獁獃獄獅獎獨獪獫獮獰獱獲獵獷獸獺獻獼玀現琺琿瑋瑒瑣瑤瑩瑪瑯瑲璉璣璦璫環璽瓊瓏瓔瓚甌甕產産"
	u"畝畢畫異畱當疇疊痀痙痠痾瘂瘋瘍瘓瘞瘡瘧瘮瘲瘺瘻療癆癇癉癒癘癟癡癢癤癥癧癩癬癭癮癰癱癲發皁"
	u"皐皚皰皸皺盃盜盞盡監盤盧盪眞眥眾睏睜睞睪瞇瞘瞜瞞瞭瞶瞼矓矚矯砲硏硜硤硨硯碩碭碸確碼磑磚磣"
	u"磧磯磽礆礎礙礡礦礪礫礬礮礱祕祿禍禎禕禡禦禪禮禰禱禿秈稅稈稉稏稜稟種稱穀穌積穎穠穡穢穩穫穭"
	u"窩窪窮窯窰窵窶窺竄竅竇竈竊竪競筆筍筧筴箇箋箎箏箝節範築篋篔篤篩篳簀簆簍簞簡簣簫簷簹簽簾籃"
	u"籌籐籙籜籟籠籤籩籪籬籮籲粧粵糝糞糧糰糲糴糶糹糾紀紂約紅紆紇紈紉紋納紐紓純紕紖紗紘紙級紛紜"
	u"紝紡紬紮細紱紲紳紵紹紺紼紿絀終絃組絅絆絎結絕絛絝絞絡絢給絨絰統絲絳絶絹綁綃綆綈綉綌綏綐綑"
	u"經綜綞綠綢綣綫綬維綯綰綱網綳綴綵綸綹綺綻綽綾綿緄緇緊緋緑緒緓緔緗緘緙線緝緞締緡緣緦編緩緬"
	u"緯緱緲練緶緹緻縈縉縊縋縐縑縕縗縛縝縞縟縣縧縫縭縮縱縲縳縴縵縶縷縹總績繃繅繆繒織繕繚繞繡繢"
	u"繩繪繫繭繮繯繰繳繸繹繼繽繾繿纈纊續纍纏纓纔纖纘纜缽罈罌罎罣罰罵罷羅羆羈羋羣羥羨義羶習翫翹"
	u"翺耬耮聖聞聯聰聲聳聵聶職聹聽聾肅脅脈脛脣脫脹腎腖腡腦腫腳腸膃膚膠膩膽膾膿臉臍臏臘臚臟臠臢"
	u"臥臨臺與興舉舊舖舘艙艤艦艫艱艷芻苎苧茲荊荳莊莖莢莧菓華菸萇萊萬萵葉葒著葤葦葯葷蒐蒓蒔蒞蒼"
	u"蓀蓆蓋蓮蓯蓽蔔蔞蔣蔥蔦蔭蔴蕁蕆蕎蕒蕓蕕蕘蕢蕩蕪蕭蕷薀薈薊薌薑薔薘薟薦薩薳薴薺藉藍藎藝藥藪"
	u"藴藶藷藹藺蘄蘆蘇蘊蘋蘚蘞蘢蘭蘺蘿虆處虛虜號虧虯蛺蛻蜆蝕蝟蝦蝨蝸螄螞螢螮螻螿蟄蟈蟎蟣蟬蟯蟲"
	u"蟶蟻蠅蠆蠍蠐蠑蠔蠟蠣蠧蠨蠱蠶蠻衆衊術衚衛衝衞袞袴裊裏補裝裡製複褌褘褲褳褸褻襇襏襖襝襠襤襪"
	u"襬襯襲覈見覎規覓視覘覡覥覦親覬覯覲覷覺覽覿觀觴觶觸訁訂訃計訊訌討訐訒訓訕訖託記訛訝訟訢訣"
	u"訥訩訪設許訴訶診註証詁詆詎詐詒詔評詖詗詘詛詞詠詡詢詣試詩詫詬詭詮詰話該詳詵詼詿誄誅誆誇誌"
	u"認誑誒誕誘誚語誠誡誣誤誥誦誨說説誰課誶誹誼誾調諂諄談諉請諍諏諑諒論諗諛諜諝諞諡諢諤諦諧諫"
	u"諭諮諱諳諶諷諸諺諼諾謀謁謂謄謅謊謎謐謔謖謗謙謚講謝謠謡謨謫謬謭謳謹謾譁譅證譎譏譖識譙譚譜"
	u"譟譫譯議譴護譸譽譾讀讃變讌讎讒讓讕讖讚讜讞豈豎豐豔豬豶貍貓貙貝貞貟負財貢貧貨販貪貫責貯貰"
	u"貲貳貴貶買貸貺費貼貽貿賀賁賂賃賄賅資賈賊賑賒賓賕賙賚賜賞賠賡賢賣賤賦賧質賫賬賭賰賴賵賸賺"
	u"賻購賽賾贄贅贇贈贊贋贍贏贐贓贔贖贗贛贜赬趕趙趨趲跡跤跼踐踡踰踴蹌蹕蹟蹣蹤蹧蹺躂躉躊躋躍躑"
	u"躒躓躕躚躡躥躦躪軀車軋軌軍軑軒軔軛軟軤軫軲軸軹軺軻軼軾較輅輇輈載輊輒輓輔輕輛輜輝輞輟輥輦"
	u"輩輪輬輯輳輸輻輾輿轀轂轄轅轆轉轍轎轔轝轟轡轢轤辦辭辮辯農迴逕這連週進遊運過達違遙遜遞遠適"
	u"遯遲遷選遺遼邁還邇邊邏邐郟郵鄆鄉鄒鄔鄖鄧鄭鄰鄲鄴鄶鄺酇酈醃醖醜醞醫醬醱醼釀釁釃釅釋釐釒釓"
	u"釔釕釗釘釙針釣釤釦釧釩釵釷釹釺鈀鈁鈃鈄鈈鈉鈍鈎鈐鈑鈒鈔鈕鈞鈣鈥鈦鈧鈮鈰鈳鈴鈷鈸鈹鈺鈽鈾鈿"
	u"鉀鉅鉈鉉鉋鉍鉑鉕鉗鉚鉛鉞鉢鉤鉦鉬鉭鉶鉸鉺鉻鉿銀銃銅銍銑銓銖銘銚銛銜銠銣銥銦銨銩銪銫銬銱銲"
	u"銳銷銹銻銼鋁鋃鋅鋇鋌鋏鋒鋙鋝鋟鋣鋤鋥鋦鋨鋩鋪鋭鋮鋯鋰鋱鋶鋸鋼錁錄錆錇錈錏錐錒錕錘錙錚錛錟"
	u"錠錡錢錦錨錩錫錮錯録錳錶錸鍀鍁鍃鍆鍇鍈鍊鍋鍍鍔鍘鍚鍛鍠鍤鍥鍩鍬鍰鍵鍶鍺鍾鎂鎄鎇鎊鎔鎖鎗鎘"
	u"鎚鎛鎡鎢鎣鎦鎧鎩鎪鎬鎮鎰鎲鎳鎵鎸鎻鎿鏃鏇鏈鏌鏍鏐鏑鏗鏘鏜鏝鏞鏟鏡鏢鏤鏨鏰鏵鏷鏹鏽鐃鐋鐐鐒"
	u"鐓鐔鐘鐙鐝鐠鐡鐦鐧鐨鐫鐮鐲鐳鐵鐶鐸鐺鐿鑄鑊鑌鑑鑒鑔鑕鑞鑠鑣鑥鑭鑰鑱鑲鑷鑹鑼鑽鑾鑿钁長門閂"
	u"閃閆閈閉開閌閎閏閑閒間閔閘閡関閣閥閧閨閩閫閬閭閱閲閶閹閻閼閽閾閿闃闆闇闈闊闋闌闍闐闒闓闔"
	u"闕闖闗闘關闞闠闡闢闤闥阨阪陘陝陞陣陰陳陸陽隄隉隊階隕際隣隨險隱隴隷隸隻雋雖雙雛雜雞離難雲"
	u"電霑霢霧霽靂靄靈靚靜靦靨靷鞀鞏鞝鞽韁韃韉韋韌韍韓韙韜韞韮韻響頁頂頃項順頇須頊頌頎頏預頑頒"
	u"頓頗領頜頡頤頦頭頮頰頲頴頷頸頹頻頽顆題額顎顏顒顓顔願顙顛類顢顥顧顫顬顯顰顱顳顴風颭颮颯颱"
	u"颳颶颸颺颻颼飀飄飆飈飛飠飢飣飥飩飪飫飭飯飲飴飼飽飾飿餃餄餅餉養餌餎餏餑餒餓餕餖餘餚餛餜餞"
	u"餡館餬餱餳餵餶餷餺餼餽餾餿饁饃饅饈饉饊饋饌饑饒饗饜饞饢馬馭馮馱馳馴馹駁駐駑駒駔駕駘駙駛駝"
	u"駟駡駢駭駰駱駸駿騁騂騅騌騍騎騏騐騖騙騤騧騫騭騮騰騶騷騸騾驀驁驂驃驄驅驊驌驍驏驕驗驚驛驟驢"
	u"驤驥驦驪驫骯髏髒體髕髖髙髮鬀鬆鬍鬚鬢鬥鬧鬨鬩鬪鬭鬮鬱魎魘魚魛魢魨魯魴魷魺鮁鮃鮊鮋鮍鮎鮐鮑"
	u"鮒鮓鮚鮜鮝鮞鮦鮪鮫鮭鮮鮳鮶鮺鯀鯁鯇鯉鯊鯒鯔鯕鯖鯛鯝鯡鯢鯤鯧鯨鯪鯫鯰鯴鯷鯽鯿鰁鰂鰃鰈鰉鰍鰏"
	u"鰐鰒鰓鰜鰟鰠鰣鰥鰨鰩鰭鰮鰱鰲鰳鰵鰷鰹鰺鰻鰼鰾鱂鱅鱈鱉鱒鱔鱖鱗鱘鱝鱟鱠鱣鱤鱧鱨鱭鱯鱷鱸鱺鳥"
	u"鳧鳩鳬鳲鳳鳴鳶鳾鴆鴇鴉鴒鴕鴛鴝鴞鴟鴣鴦鴨鴯鴰鴴鴷鴻鴿鵁鵂鵃鵐鵑鵒鵓鵜鵝鵠鵡鵪鵬鵮鵯鵲鵷鵾"
	u"鶄鶇鶉鶊鶓鶖鶘鶚鶡鶥鶩鶪鶬鶯鶲鶴鶹鶺鶻鶼鷀鷁鷂鷄鷈鷊鷓鷖鷗鷙鷚鷥鷦鷫鷯鷲鷳鷸鷹鷺鷽鷿鸂鸇"
	u"鸌鸏鸕鸘鸚鸛鸝鸞鹵鹹鹺鹼鹽麗麤麥麩麪麯麵麼麽黃黌黒點黨黲黴黶黷黽黿鼇鼈鼉鼕鼴齊齋齎齏齒齔"
	u"齕齗齙齜齟齠齡齣齦齧齩齪齬齲齶齷龍龎龐龔龕龜";
static const uint16_t simplified[] =
	u"㟆㨫䌶䌺䌾䞍扬䯅鲃䲝鳚咬丢并干乱亘亚伫布占并来仑侣局俣系伣侠私具伥俩俫仓个们幸仿伦伟侧侦"
	u"伪杰伧伞备家佣偬传伛债伤倾偻仅戮佥侨仆伪侥偾雇价仪侬亿侩俭傧俦侪尽偿优储俪㑩傩傥俨凶兑儿"
	u"兖内两册幂净冻凛凯别删刭则克刹刬刚剥剐剀创铲划剧刘刽刿剑㓥剂㔉劲动勖务勋胜劳势勚劢勋励劝"
	u"匀匦汇匮区协恤却厍厕厌厉厣参叁丛咤吣吴呐告吕吴啕呙员呗吣念问启哑启唡㖞唤亮丧吃乔单哟呛啬"
	u"唝吗呜唢哔叹喽呕啧尝唛哗唠啸叽哓呒啴嘘㖊咝哒哝哕嗳哙喷吨当咛吓哜尝噜啮咽呖咙向亸喾严嘤啭"
	u"嗫嚣冁呓啰禧嘱啮囱囵国围园圆图团埯垭采执坚垩垴埚尧报场块茔垲埘涂冢坞埙尘堑垫坠堕坟墙垦坛"
	u"垱埙压垒圹垆坛坏垄垅坜坝壮壶壸寿够梦伙夹奂奥奁夺奖奋姹妆姐姗奸侄娱娄妇娅娲妫媪妈袅妪妩娴"
	u"婳妫娆婵娇嫱袅嫒嬷嫔婴婶娘娈孙学孪宫寝实宁审写宽宠宝克将专寻对导尴届尸屃屉屡层屦属冈峰岘"
	u"岛峡崃昆岗仑峥岽岚嵝崭岖嵚崂峤峣峄崄岙嵘岭屿岿峦巅岩巯帅师帐带帧帏帼帻帜币帮帱干几库厕厢"
	u"厩厦厩厨厮庙厂庑废广廪庐厅回弑吊弪张强别弹弥弯汇彝彦佛后径从徕复彷征彻恒耻悦悮德怅闷凄恶"
	u"恼恽恻爱惬悫怆恺忾栗殷态愠惨惭恸惯悫怄怂虑悭庆戚欲忧惫怜凭愦惮愤悯怃宪忆勤恳应怿懔蒙怼懑"
	u"恹忧惩懒怀悬忏惧慑恋戆戋戗戬战戯戏户户抛捝挟舍扪卷扫抡挜挣挂采拣扬换挥构损摇捣捶扇拓揾抢"
	u"榨捂掴掼搂挚抠抟折掺捞挦撑挠捻㧑挢掸掸拨抚扑揿挞挝捡拥掳择击挡㧟担据挤捣举拟摈拧搁掷扩撷"
	u"摆擞撸扰摅撵拢拦撄搀撺携摄攒挛摊搅揽叙教败叙敌数敛毙斓斩断于升时晋昼晕晖旸畅暂昵晔历昙晓"
	u"向暧旷昽晒书会胧东丫栅查柏杆栀枧条枭棁弃枨枣栋栈栖梾桠杨枫桢业极谷杩荣榅桤构枪杠橐梿椠椁"
	u"桨桩乐枞梁楼标枢样朴树桦桡桥机椭横檩柽档桧楫槚检樯梼台槟柠槛柜橹榈栉椟橼栎橱槠栌枥橥榇蘖"
	u"栊榉棂樱栏权椤栾榄棂款钦叹欧敛欤欢岁历归殁残殒殇㱮殚殓殡㱩歼杀壳毁殴球毵牦毡氇气氢氩氲凼"
	u"泛泛污污决冱没冲况泄汹浃泾凉凄泪渌净沦渊涞浅涣减涡测浑凑浈涌汤沩准沟温湿沧灭涤荥汇沪滞渗"
	u"卤浒浐滚满渔沤汉涟渍涨溆渐浆颍泼洁沩潜润浔溃滗涠涩浇涝涧渑泽滪泶浍淀浊浓湿泞济涛滥浚潍滨"
	u"溅泺滤滢渎㲿泻沈浏濒泸沥潇潆潴泷濑弥潋澜沣滠洒漓滩灏漤湾滦滟灾为乌烃无炼炜烟茕焕烦炀㶽煴"
	u"荧炝热颎炽烨焰灯炖磷烧烫焖营灿毁烛烩㶶熏烬焘耀烁炉烂争为爷尔床墙笺牍牵荦犊牺状狭狈狰犹狲"
	u"犸呆狱狮奖独狯猃狝狞㺍获猎犷兽獭献猕猡现珐珲玮玚琐瑶莹玛琅玱琏玑瑷珰环玺琼珑璎瓒瓯瓮产产"
	u"亩毕画异留当畴叠佝痉酸疴痖疯疡痪瘗疮疟瘆疭瘘瘘疗痨痫瘅愈疠瘪痴痒疖症疬癞癣瘿瘾痈瘫癫发皂"
	u"皋皑疱皲皱杯盗盏尽监盘卢荡真眦众困睁睐睾眯眍䁖瞒了瞆睑眬瞩矫炮研硁硖砗砚硕砀砜确码硙砖碜"
	u"碛矶硗硷础碍礴矿砺砾矾炮砻秘禄祸祯祎祃御禅礼祢祷秃籼税秆粳䅉棱禀种称谷稣积颖秾穑秽稳获稆"
	u"窝洼穷窑窑窎窭窥窜窍窦灶窃竖竞笔笋笕䇲个笺篪筝钳节范筑箧筼笃筛筚箦筘篓箪简篑箫檐筜签帘篮"
	u"筹藤箓箨籁笼签笾簖篱箩吁妆粤糁粪粮团粝籴粜纟纠纪纣约红纡纥纨纫纹纳纽纾纯纰纼纱纮纸级纷纭"
	u"纴纺䌷扎细绂绁绅纻绍绀绋绐绌终弦组䌹绊绗结绝绦绔绞络绚给绒绖统丝绛绝绢绑绡绠绨绣绤绥䌼捆"
	u"经综缍绿绸绻线绶维绹绾纲网绷缀彩纶绺绮绽绰绫绵绲缁紧绯绿绪绬绱缃缄缂线缉缎缔缗缘缌编缓缅"
	u"纬缑缈练缏缇致萦缙缢缒绉缣缊缞缚缜缟缛县绦缝缡缩纵缧䌸纤缦絷缕缥总绩绷缫缪缯织缮缭绕绣缋"
	u"绳绘系茧缰缳缲缴䍁绎继缤缱䍀缬纩续累缠缨才纤缵缆钵坛罂坛挂罚骂罢罗罴羁芈群羟羡义膻习玩翘"
	u"翱耧耢圣闻联聪声耸聩聂职聍听聋肃胁脉胫唇脱胀肾胨脶脑肿脚肠腽肤胶腻胆脍脓脸脐膑腊胪脏脔臜"
	u"卧临台与兴举旧铺馆舱舣舰舻艰艳刍苧苎兹荆豆庄茎荚苋果华烟苌莱万莴叶荭着荮苇药荤搜莼莳莅苍"
	u"荪席盖莲苁荜卜蒌蒋葱茑荫麻荨蒇荞荬芸莸荛蒉荡芜萧蓣蕰荟蓟芗姜蔷荙莶荐萨䓕苧荠借蓝荩艺药薮"
	u"蕴苈薯蔼蔺蕲芦苏蕴苹藓蔹茏兰蓠萝蔂处虚虏号亏虬蛱蜕蚬蚀猬虾虱蜗蛳蚂萤䗖蝼螀蛰蝈螨虮蝉蛲虫"
	u"蛏蚁蝇虿蝎蛴蝾蚝蜡蛎蠹蟏蛊蚕蛮众蔑术胡卫冲卫衮绔袅里补装里制复裈袆裤裢褛亵裥袯袄裣裆褴袜"
	u"䙓衬袭核见觃规觅视觇觋觍觎亲觊觏觐觑觉览觌观觞觯触讠订讣计讯讧讨讦讱训讪讫托记讹讶讼䜣诀"
	u"讷讻访设许诉诃诊注证诂诋讵诈诒诏评诐诇诎诅词咏诩询诣试诗诧诟诡诠诘话该详诜诙诖诔诛诓夸志"
	u"认诳诶诞诱诮语诚诫诬误诰诵诲说说谁课谇诽谊訚调谄谆谈诿请诤诹诼谅论谂谀谍谞谝谥诨谔谛谐谏"
	u"谕谘讳谙谌讽诸谚谖诺谋谒谓誊诌谎谜谧谑谡谤谦谥讲谢谣谣谟谪谬谫讴谨谩哗䜧证谲讥谮识谯谭谱"
	u"噪谵译议谴护诪誉谫读赞变䜩雠谗让谰谶赞谠谳岂竖丰艳猪豮狸猫䝙贝贞贠负财贡贫货贩贪贯责贮贳"
	u"赀贰贵贬买贷贶费贴贻贸贺贲赂赁贿赅资贾贼赈赊宾赇赒赉赐赏赔赓贤卖贱赋赕质赍账赌䞐赖赗剩赚"
	u"赙购赛赜贽赘赟赠赞赝赡赢赆赃赑赎赝赣赃赪赶赵趋趱迹交局践蜷逾踊跄跸迹蹒踪糟跷跶趸踌跻跃踯"
	u"跞踬蹰跹蹑蹿躜躏躯车轧轨军轪轩轫轭软轷轸轱轴轵轺轲轶轼较辂辁辀载轾辄挽辅轻辆辎辉辋辍辊辇"
	u"辈轮辌辑辏输辐辗舆辒毂辖辕辘转辙轿辚舆轰辔轹轳办辞辫辩农回迳这连周进游运过达违遥逊递远适"
	u"遁迟迁选遗辽迈还迩边逻逦郏邮郓乡邹邬郧邓郑邻郸邺郐邝酂郦腌酝丑酝医酱酦宴酿衅酾酽释厘钅钆"
	u"钇钌钊钉钋针钓钐扣钏钒钗钍钕钎钯钫钘钭钚钠钝钩钤钣钑钞钮钧钙钬钛钪铌铈钶铃钴钹铍钰钸铀钿"
	u"钾钜铊铉铇铋铂钷钳铆铅钺钵钩钲钼钽铏铰铒铬铪银铳铜铚铣铨铢铭铫铦衔铑铷铱铟铵铥铕铯铐铞焊"
	u"锐销锈锑锉铝锒锌钡铤铗锋铻锊锓铘锄锃锔锇铓铺锐铖锆锂铽锍锯钢锞录锖锫锩铔锥锕锟锤锱铮锛锬"
	u"锭锜钱锦锚锠锡锢错录锰表铼锝锨锪钔锴锳炼锅镀锷铡钖锻锽锸锲锘锹锾键锶锗钟镁锿镅镑镕锁枪镉"
	u"锤镈镃钨蓥镏铠铩锼镐镇镒镋镍镓镌锁镎镞镟链镆镙镠镝铿锵镗镘镛铲镜镖镂錾镚铧镤镪锈铙铴镣铹"
	u"镦镡钟镫镢镨铁锎锏镄镌镰镯镭铁镮铎铛镱铸镬镔鉴鉴镲锧镴铄镳镥镧钥镵镶镊镩锣钻銮凿䦆长门闩"
	u"闪闫闬闭开闶闳闰闲闲间闵闸阂关阁阀哄闺闽阃阆闾阅阅阊阉阎阏阍阈阌阒板暗闱阔阕阑阇阗阘闿阖"
	u"阙闯关斗关阚阓阐辟阛闼厄坂陉陕升阵阴陈陆阳堤陧队阶陨际邻随险隐陇隶隶只隽虽双雏杂鸡离难云"
	u"电沾霡雾霁雳霭灵靓静腼靥纼鼗巩绱鞒缰鞑鞯韦韧韨韩韪韬韫韭韵响页顶顷项顺顸须顼颂颀颃预顽颁"
	u"顿颇领颌颉颐颏头颒颊颋颖颔颈颓频颓颗题额颚颜颙颛颜愿颡颠类颟颢顾颤颥显颦颅颞颧风飐飑飒台"
	u"刮飓飔飏飖飕飗飘飙飚飞饣饥饤饦饨饪饫饬饭饮饴饲饱饰饳饺饸饼饷养饵饹饻饽馁饿馂饾余肴馄馃饯"
	u"馅馆糊糇饧喂馉馇馎饩馈馏馊馌馍馒馐馑馓馈馔饥饶飨餍馋馕马驭冯驮驰驯驲驳驻驽驹驵驾骀驸驶驼"
	u"驷骂骈骇骃骆骎骏骋骍骓骔骒骑骐验骛骗骙䯄骞骘骝腾驺骚骟骡蓦骜骖骠骢驱骅骕骁骣骄验惊驿骤驴"
	u"骧骥骦骊骉肮髅脏体髌髋高发剃松胡须鬓斗闹哄阋斗斗阄郁魉魇鱼鱽鱾鲀鲁鲂鱿鲄鲅鲆鲌鲉鲏鲇鲐鲍"
	u"鲋鲊鲒鲘鲞鲕鲖鲔鲛鲑鲜鲓鲪鲝鲧鲠鲩鲤鲨鲬鲻鲯鲭鲷鲴鲱鲵鲲鲳鲸鲮鲰鲶鲺鳀鲫鳊鳈鲗鳂鲽鳇鳅鲾"
	u"鳄鳆鳃鳒鳑鳋鲥鳏鳎鳐鳍鳁鲢鳌鳓鳘鲦鲣鲹鳗鳛鳔鳉鳙鳕鳖鳟鳝鳜鳞鲟鲼鲎鲙鳣鳡鳢鲿鲚鳠鳄鲈鲡鸟"
	u"凫鸠凫鸤凤鸣鸢䴓鸩鸨鸦鸰鸵鸳鸲鸮鸱鸪鸯鸭鸸鸹鸻䴕鸿鸽䴔鸺鸼鹀鹃鹆鹁鹈鹅鹄鹉鹌鹏鹐鹎鹊鹓鹍"
	u"䴖鸫鹑鹒鹋鹙鹕鹗鹖鹛鹜䴗鸧莺鹟鹤鹠鹡鹘鹣鹚鹢鹞鸡䴘鹝鹧鹥鸥鸷鹨鸶鹪鹔鹩鹫鹇鹬鹰鹭鸴䴙㶉鹯"
	u"鹱鹲鸬鹴鹦鹳鹂鸾卤咸鹾碱盐丽粗麦麸面曲面么么黄黉黑点党黪霉黡黩黾鼋鳌鳖鼍冬鼹齐斋赍齑齿龀"
	u"龁龂龅龇龃龆龄出龈啮咬龊龉龋腭龌龙厐庞龚龛龟";

/* What is usual for some of them: for what several are simplified to, or is traditional itself, the
 * one that is the most frequent in titles of Taiwan, where it is not the first above; and for
 * variants of a traditional one. */
static const uint16_t unusual[] =
	u"举了交借僞关具冲净凈出制勤升历厕厠叙台向启吿呉告周啓噪回墻奖家尽局峯峰布廐当德志念戸才托"
	u"扬拓擧敍敎教松构果柏查査栢核款汇汙汚污温湿溼滙爲牀玩球産留畱癡皋皐研砲祕私秘稉税窰竪粳系"
	u"累絶綫緑线羣群脱舍舖舘药荳葱蔴衆衞表裏説讃证豔赞迹逾采里鈎鋭録鎻鐡钟铁铺閲闗闲隣隶隷面頴"
	u"馆馈駡騐验高髙鬪鬭鷄麪麽黑黒";
static const uint16_t usual[] =
	u"舉了交借偽關具衝淨淨出制勤升歷廁廁敘台向啟告吳告周啟噪回牆獎家盡局峰峰布廄當德志念戶才托"
	u"揚拓舉敘教教松構果柏查查柏核款彙污污污溫濕濕匯為床玩球產留留痴皋皋研炮秘私秘粳稅窯豎粳系"
	u"累絕線綠線群群脫舍鋪館藥豆蔥麻眾衛表裡說讚證艷讚蹟逾採里鉤銳錄鎖鐵鐘鐵鋪閱關閒鄰隸隸面穎"
	u"館饋罵驗驗高高鬥鬥雞麵麼黑黑";
/* clang-format on */
_Static_assert(sizeof traditional == sizeof simplified, "one for each");
_Static_assert(sizeof unusual == sizeof usual, "one for each");

bool catalog_index_letter_is_left_out(int32_t c)
{
	return (c >= 0x0300 && c <= 0x036f) || (c >= 0x02b9 && c <= 0x02c1) || /* Latin's own */
	       (c >= 0x0591 && c <= 0x05c7) ||                                 /* Hebrew */
	       (c >= 0x0610 && c <= 0x061a) || (c >= 0x064b && c <= 0x065f) || c == 0x0670 ||
	       (c >= 0x06d6 && c <= 0x06ed) || c == 0x0640 || /* Arabic */
	       c == 0x093c || c == 0x0a3c || c == 0x0abc;     /* dots of Hindi, Punjabi, Gujarati */
}

char catalog_index_letter_latin(int32_t c)
{
	char typed = 0;

	if (c >= 'A' && c <= 'Z')
		return (char)(c | 0x20);
	if (c >= 'a' && c <= 'z')
		return (char)c;
	if (c >= 0xc0 && c < LATIN_FIRST)
		c += 0x20;
	if (c >= LATIN_FIRST && c < LATIN_END)
		typed = latin[c - LATIN_FIRST];
	if (typed == TWO)
		typed = 'o'; /* of no small word */
	return typed;
}

/* Letters of Arabic that are written in two ways, by country, keyboard or haste, as one; digits of
 * any script as those of ASCII. */
static uint16_t one_way(uint16_t c)
{
	switch (c) {
	case 0x0629:                /* teh marbuta */
	case 0x06c1: return 0x0647; /* heh */
	case 0x0649:                /* alef maksura */
	case 0x06cc: return 0x064a; /* yeh */
	case 0x0671: return 0x0627; /* alef */
	case 0x06a9: return 0x0643; /* kaf */
	default: break;
	}
	if (c >= 0x0660 && c < 0x2000 && u_charType(c) == U_DECIMAL_DIGIT_NUMBER)
		return (uint16_t)('0' + u_charDigitValue(c));
	return c;
}

/* What is typed for a letter, at most two; how many. */
static int32_t typed(uint16_t c, uint16_t to[2])
{
	int32_t count = 0;

	to[0] = c;
	if (c < LATIN_FIRST)
		return 1;
	if (c < LATIN_END && latin[c - LATIN_FIRST] != TWO) {
		to[0] = (uint16_t)latin[c - LATIN_FIRST];
		return 1;
	}
	if (c >= 0x0600) {
		to[0] = one_way(c);
		if (c != 0x2c61)
			return 1;
	}
	for (size_t i = 0; i < sizeof others / sizeof *others; i++)
		for (; others[i].letter == c && others[i].typed[count] != '\0'; count++)
			to[count] = (uint16_t)others[i].typed[count];
	return count > 0 ? count : 1;
}

/* Most words with accents are of letters for which one is typed; whether this is one. */
static bool type_latin(uint16_t *units, int32_t count)
{
	for (int32_t i = 0; i < count; i++)
		if (units[i] >= LATIN_END ||
		    (units[i] >= LATIN_FIRST && latin[units[i] - LATIN_FIRST] == TWO))
			return false;
	for (int32_t i = 0; i < count; i++)
		if (units[i] >= LATIN_FIRST)
			units[i] = (uint16_t)latin[units[i] - LATIN_FIRST];
	return true;
}

int32_t catalog_index_letter_type(uint16_t *units, int32_t count, uint16_t *spare, int32_t room)
{
	UErrorCode status = U_ZERO_ERROR;
	const UNormalizer2 *decompose = unorm2_getNFDInstance(&status);
	const UNormalizer2 *compose = unorm2_getNFCInstance(&status);
	int32_t len, kept = 0;

	if (type_latin(units, count))
		return count;
	len = unorm2_normalize(decompose, units, count, spare, room, &status);
	if (U_FAILURE(status))
		return 0;
	for (int32_t i = 0; i < len && kept + 2 <= room; i++)
		if (!catalog_index_letter_is_left_out(spare[i]))
			kept += typed(spare[i], units + kept);
	len = unorm2_normalize(compose, units, kept, spare, room, &status);
	if (U_FAILURE(status))
		return 0;
	memcpy(units, spare, (size_t)len * sizeof *units);
	return len;
}

uint16_t catalog_index_letter_simplify(uint16_t c)
{
	size_t low = 0, high = sizeof traditional / sizeof *traditional - 1;

	if (c < CATALOG_INDEX_LETTER_FIRST || c >= CATALOG_INDEX_LETTER_END)
		return c;
	while (low < high) {
		size_t middle = low + (high - low) / 2;

		if (traditional[middle] < c)
			low = middle + 1;
		else
			high = middle;
	}
	return traditional[low] == c ? simplified[low] : c;
}

void catalog_index_letter_fill(uint16_t ret_usual[CATALOG_INDEX_LETTER_CHINESE])
{
	const size_t first = CATALOG_INDEX_LETTER_FIRST;

	for (size_t i = 0; i < CATALOG_INDEX_LETTER_CHINESE; i++)
		ret_usual[i] = (uint16_t)(first + i);
	for (size_t i = sizeof simplified / sizeof *simplified - 1; i > 0; i--)
		ret_usual[simplified[i - 1] - first] = traditional[i - 1];
	for (size_t i = 0; i < sizeof unusual / sizeof *unusual - 1; i++)
		ret_usual[unusual[i] - first] = usual[i];
}

int32_t catalog_index_letter_exchange(uint16_t *units, int32_t count)
{
	for (int32_t i = 0; i < count; i++)
		units[i] = units[i] >= 0x3041 && units[i] <= 0x3096 /* hiragana */
				   ? (uint16_t)(units[i] + 0x60)
				   : catalog_index_letter_simplify(units[i]);
	return count >= 4 && units[count - 1] == 0x30fc ? count - 1 : count;
}

bool catalog_index_letter_is_chinese(struct catalog_span word)
{
	int32_t at = 0, c;

	if (word.len != 3)
		return false;
	U8_NEXT(word.bytes, at, 3, c);
	return at == 3 && c >= 0x3400 && c < 0xa000;
}
