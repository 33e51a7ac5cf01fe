/* node/http/api/shapes.h - the fields of the JSON responses of node/daemon/routes.c, in the
 * notation of schema.h. Tests compare them with real responses, so add every new field here.
 */
#ifndef NODE_HTTP_API_SHAPES_H
#define NODE_HTTP_API_SHAPES_H

#define FORK "{checkpoints:[{size:int,root:text}],first:int|null,entries:int|null}|null"
#define HOSTING                                                                                    \
	"has_node:bool,hosting:{host:text|null,interval:int,due:text|null,custody?:bool}|null"
#define MEMBER                                                                                     \
	"index:int,name:text,title:text,country:text,sector:text,entries:int,target:int,live:int," \
	"stored:int,growing:bool,"                                                                 \
	"over:bool,withdrawn:int,state:text,standing:text,newest:text|null,current:text|null,"     \
	"former:bool,"                                                                             \
	"hidden:int,hidden_reason:text|null,hidden_by:text|null,old:bool," HOSTING ",fork:" FORK
#define PROOF   "receipt:text,log:text"
#define BECAUSE "{why:text,by:text|null,terms:[text]}"
#define USE                                                                                        \
	"{value:text,availability:text,answer:text,reason:text,url:text|null,because:" BECAUSE "}"
#define TERMS                                                                                      \
	"{access?:text,licence?:text,fee?:text,purposes:map,countries?:{rule:text,codes:[text]},"  \
	"contract?:bool,personal_data?:bool,sample?:text,conditions?:text,custom?:bool,"           \
	"duties?:[text],attribution?:[text],reason?:text,"                                         \
	"policy?:text,requestable:bool,summary:text}"
#define BRIEF                                                                                      \
	"publisher:text|null,licence:text|null,use:" USE ",formats:[text],issued:text|null,"       \
	"temporal:text|null,countries:[text]"

#define JSON_FEED_SHAPE                                                                            \
	"{version:text,title:text,home_page_url:text,feed_url:text,next_url?:text,"                \
	"authors:[{name:text}],items:[{id:text,url:text,title:text,content_text:text,"             \
	"date_modified:text,authors:[{name:text}],tags?:[text],language?:text}],"                  \
	"_fedcat:{updated:text,withdrawn:[{id:text,when:text,by:text,reason:text|null}],"          \
	"not_understood?:[{member:text,id:text,kind:int,time:text,entry:int,number:int}]}}"
#define STATUS_SHAPE                                                                               \
	"{version:text,build:text|null,federation:{name:text,id:text,amendment:int,edition:int,"   \
	"delistings:int,not_understood:int,conflicts:[int],"                                       \
	"profile:"                                                                                 \
	"{licences:[text],vocabularies:[text],listing_bytes:int|null,listings:int|null,"           \
	"retention_days:int|null,checkpoint_seconds:int|null}},member:text|null,standing:text|"    \
	"null,"                                                                                    \
	"motions:{open:int,expires:text|null,waiting:int,waiting_expires:text|null,"               \
	"approved:int,approved_since:text|null,waiting_for:[text]}|null,"                          \
	"vector:text,listings:int,hiding:bool,hidden:int,withdrawn:int,"                           \
	"joining:bool,unserved:[text],holes:[text],unavailable:[text],"                            \
	"entries:int,disk_free_bytes:int,store_bytes:int,index_bytes:int,index_missing:int,"       \
	"semantic:{embedded:int,pending:int,skipped:int,bytes:int}|null,"                          \
	"trouble:text|null,dates_reset:text|null,uptime_s:int|null,"                               \
	"members:[{" MEMBER "}],peers:[{member:text|null,address:text|null,direction:text,"        \
	"greeted:bool,equal:bool,bytes_in:int,bytes_out:int,entries_in:int,entries_out:"           \
	"int,rival?:int,"                                                                          \
	"seconds:int,bytes_s:int,memory:int,stalls:int}],work:{links_in:int,links_out:int,"        \
	"links_refused:int,links_rotated:int,slots:int,members_waiting:int,"                       \
	"longest_wait_s:int,full:bool,turned_away:bool,key_withdrawn:bool,decisions_unsaved:bool," \
	"bytes_in:int,bytes_out:int,entries_in:int,entries_out:int,reads_waiting:int,"             \
	"reads_running:int,writes_waiting:int,writes_running:int}|null,http:{connections:"         \
	"int,connections_max:int,slow:int,refused:int,queued:int,shed:int,over_budget:int,"        \
	"abandoned:int,full:bool}|null,"                                                           \
	"kept_out:[{member:text|null,offences:int,seconds:int,reason:text}],fetching:"             \
	"{entries:int,unserved:int,bytes:int,bytes_s:int|null,seconds:int|null,waiting:bool,"      \
	"still:"                                                                                   \
	"int}|null,"                                                                               \
	"signing:{confirmed:bool,answered:int,needed:int,lost:int,recovering:bool,"                \
	"key_replaced:bool,key_spent:bool,superseded:bool,awaits_mirror:bool,unanswered:int,"      \
	"waiting_for:[{member:text,address:text|null}]}|null}"
#define MEMBERS_SHAPE                                                                              \
	"{members:[{" MEMBER ",version:text|null,edition:int|null,key:text,"                       \
	"fingerprint:text,verifier_key:text,council:bool,addresses:[text],"                        \
	"details:{contact:text|null,homepage:text|null,url:text|null,host:text|null,"              \
	"custody?:{host:text,fingerprint:text,succeeded?:int},other_title?:text,"                  \
	"place?:text,city?:text,colour?:text,site?:text,"                                          \
	"inbox:text|null,applications:bool,interval:int|null,description:map}|null}],rotating:["   \
	"text]}"
#define USAGE_SHAPE                                                                                \
	"{node:text,after:text|null,usage:[{member:text,id:text,month:text,views:int,clicks:int}]" \
	"}"
#define NODES_SHAPE                                                                                \
	"{nodes:[{member:text,key:text,fingerprint:text,charter:bool,state:text,"                  \
	"role:text|null,expires:text|null,addresses:[text]}]}"
#define TRANSLATION "{text:text,lang:text,from:text}"
#define HITS                                                                                       \
	"[{member:text,member_title:text,id:text,title:text,"                                      \
	"title_lang:text|null,snippet:text|null,snippet_lang?:text|null,entry:int,number:int,"     \
	"score:number,modified:text|null," BRIEF                                                   \
	",usage?:text,usage_reason?:text,usage_because?:" BECAUSE                                  \
	",title_translation?:" TRANSLATION ",snippet_translation?:" TRANSLATION                    \
	",column?:{name:text,table?:text,description?:text}"                                       \
	",like?:{count:int,key:text},translated?:bool,semantic?:bool,"                             \
	"copies?:[{member:text,id:text,"                                                           \
	"member_title?:text,title?:text,title_lang?:text|null}],explanation?:text," PROOF          \
	",place?:[text],locality?:text|null,partial_match?:bool,fee?:text,place_estimated?:bool}]"
#define UNDERSTOOD                                                                                 \
	"[{kind:text,text:text,code?:text,countries?:[text],name?:text,from?:int,to?:int}]"
#define SEARCHED "[{word:text,language:text,translations:[text]}]"
#define SEARCH_SHAPE                                                                               \
	"{total:int,more?:int,offset:int,hits:" HITS ",understood?:" UNDERSTOOD ",left_out?:map"   \
	",cursor?:text,shortened?:text,did_you_mean?:text,partial?:bool,index_missing?:int,"       \
	"demoted?:int,semantic?:{used:bool,pending:int},note?:text,"                               \
	"facets?:map,facet_totals?:map,untranslated?:bool,searched?:" SEARCHED                     \
	",others?:{total:int,hits:" HITS ",searched:" SEARCHED                                     \
	",untranslated?:bool,did_you_mean?:text,left_out?:text}}"
#define SUGGEST_SHAPE "{words:[{word:text,count:int}]}"
#define LISTING_SHAPE                                                                              \
	"{member:{name:text,title:text,country:text,sector:text,key:text,fingerprint:text,"        \
	"state:text,current:text|null,old:bool," HOSTING "},id:text,state:text,use:" USE           \
	"|null,terms:" TERMS "|null,listing:listing|null,"                                         \
	"current?:{number:int,withdrawn:bool,open:bool,allows_download:bool,replaced:[text]},"     \
	"reason:text|null,"                                                                        \
	"entry:{index:int,number:int,pin:text,time:text,prev:int|null},checkpoint:{size:int,"      \
	"root:text,note:text}|null,verified:bool,verification:text,"                               \
	"verification_pending?:bool,shares_landing_page?:bool," PROOF "}"

#define HISTORY_SHAPE                                                                              \
	"{member:text,id:text,versions:[{entry:int,number:int,pin:text,time:text,state:text,"      \
	"reason:text|null,"                                                                        \
	"title:text|null,invalid?:bool,changes?:[{field:text,from?:text|null,to?:text|null,"       \
	"added?:int,removed?:int,scan?:bool,replaced?:[{name:text|null}]}],erases_older?:bool}],"  \
	"older:bool,next?:int}"
#define COVERAGE_SHAPE                                                                             \
	"{countries:[{country:text,least_developed:bool,datasets:int,industries:map,"              \
	"unclassified:int,gaps:text}],partial:bool,unplaced?:int}"

#define HIDDEN_SHAPE "{listings:int,reasons:[{reason:text,by:text,listings:int}]}"

#define BATCH_SHAPE                                                                                \
	"{member:text,size:int,root:text,entries:int,listings:int,repeated:bool,batches_today:"    \
	"int,wait_s:int,resend_from?:int,erased_reasons?:[text]}"

#define SIGNED "{size:int,root:text}|null"
#define FINDINGS                                                                                   \
	"held:int,held_ids:[{id:text,hold:{reason:text,like?:text,column?:text,value?:text}}],"    \
	"conflicts:int,conflict_ids:[{id:text,paths:[text],reason?:text}],"                        \
	"questions:[{name:text,kind:text,subject:text,title?:text,reason?:text,property?:text,"    \
	"label?:text,was?:text,now?:text,like?:text,example?:text,rows?:int,answers:[text],text:"  \
	"text}],"                                                                                  \
	"loosened:int,loosened_ids:[{id:text,paths:[text],reason?:text}]"
#define WRITTEN_SHAPE                                                                              \
	"{member:text,id:text,outcome:text,warning:text|null,entry:int,number:int,"                \
	"checkpoint:" SIGNED "," FINDINGS "," PROOF "}"
#define PARTS(unit)                                                                                \
	"," unit "_total:int," unit "_published:int," unit "_merged:int," unit "_held:int," unit   \
	"_rejected:int," unit "_not_read:int"
#define INPUT                                                                                      \
	"{formats:[text]" PARTS("sheets") PARTS("rows") PARTS("records")                           \
		PARTS("files") ",extra:[{field:text,count:int,example:text}],more_extra:bool}"
#define CHANGES                                                                                    \
	"[{id:text,outcome:text,title?:text,question?:text,reason?:text,abridged?:bool,"           \
	"properties?:[map]}]"
#define PUBLISHED_FIELDS                                                                           \
	"member:text,dry_run:bool,complete:bool,read:int,new:int,changed:int,unchanged:int,"       \
	"repaired:int,dropped:int,without_link:int,rejected:int,left_out:int,listed_copies:int,"   \
	"withdrawn:int,left_out_as:map,rejected_as:map,withdrawn_as:map,missing:int,live:int,"     \
	"wait_s:int,delisted?:int,withdrawals:[{id:text,reason:text}],notes:[map],findings:[map]," \
	"rejections:[{record:text|null,id:text|null,file?:text,place?:text,path:text,found:text,"  \
	"expected:text}],rejections_left_out:int,waiting:int,newly_waiting:int,rows_waiting:int,"  \
	"source?:text,prefix?:text,layout?:map,accepted?:int,omitted_columns?:[text],"             \
	"new_columns?:[text],new_sheets?:[text],unmatched_columns?:[text],new_values?:[map],"      \
	"asked?:map,"                                                                              \
	"changes:" CHANGES ",warning:text|null,checkpoint:" SIGNED ",input:" INPUT "," FINDINGS
#define PUBLISHED_SHAPE "{" PUBLISHED_FIELDS "}"

#endif
