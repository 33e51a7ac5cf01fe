AC_PREREQ([2.71])
AC_INIT([fedcat], [0.12.0])
AC_CONFIG_SRCDIR([catalog/model/listing.h])
AC_CONFIG_AUX_DIR([build-aux])
AM_INIT_AUTOMAKE([1.16 foreign subdir-objects dist-xz no-dist-gzip tar-ustar -Wall -Werror])
AM_SILENT_RULES([yes])

# --enable-NAME, off unless asked for.  Arguments: name, help text.
AC_DEFUN([FC_ENABLE], [
  AC_ARG_ENABLE([$1], [AS_HELP_STRING([--enable-$1], [$2])], [], [enable_$1=no])])

FC_ENABLE([asan],     [build with AddressSanitizer])
FC_ENABLE([ubsan],    [build with UndefinedBehaviorSanitizer, errors fatal])
FC_ENABLE([tsan],     [build with ThreadSanitizer (excludes --enable-asan)])
FC_ENABLE([coverage], [build for gcov and add 'make coverage' (gcc, gcovr)])
FC_ENABLE([fuzz],     [link tests/fuzz/ with libFuzzer (clang)])
FC_ENABLE([werror],   [turn warnings into errors])

# DESTDIR is honoured; distcheck installs below its own prefix, so it asks for none.
AC_ARG_WITH([systemd],
  [AS_HELP_STRING([--with-systemd@<:@=DIR@:>@],
                  [install a service: fedcatd.service and a weekly audit in DIR/system, its user and directory in DIR/../sysusers.d and DIR/../tmpfiles.d (DIR: PREFIX/lib/systemd)])],
  [], [with_systemd=no])
AS_CASE([$with_systemd],
  [no], [],
  [yes], [systemd_dir='${prefix}/lib/systemd'],
  [systemd_dir=$with_systemd])
AC_SUBST([systemdsystemunitdir], [$systemd_dir/system])
AC_SUBST([systemdsysusersdir], [$systemd_dir/../sysusers.d])
AC_SUBST([systemdtmpfilesdir], [$systemd_dir/../tmpfiles.d])
AM_CONDITIONAL([SYSTEMD], [test "$with_systemd" != no])

# Which source a program was built of, for `--version`: the commit, where this is a clone.
AC_ARG_WITH([build-id],
  [AS_HELP_STRING([--with-build-id=ID], [build id that --version prints (default: the commit)])],
  [BUILD_ID=$withval],
  [BUILD_ID=`git -C "$srcdir" rev-parse --short=10 HEAD 2>/dev/null`])
AC_SUBST([BUILD_ID])

# CFLAGS comes after AM_CFLAGS on the command line, so the optimisation level
# that coverage and sanitizers want must be the default of CFLAGS, set before
# AC_PROG_CC picks -O2.  A user's own CFLAGS still wins.
AS_CASE([$enable_coverage-$enable_asan-$enable_ubsan-$enable_tsan],
  [yes-*], [: ${CFLAGS="-g -O0"}],
  [*yes*], [: ${CFLAGS="-g -O1 -fno-omit-frame-pointer"}])

AS_IF([test -z "$CC$host_alias"], [CC=`"$srcdir/tools/choose-compiler"`
  command -v "$CC" >/dev/null || AC_MSG_ERROR([GCC 16 or Clang 22 is required: apt-get install clang-22])])
AC_PROG_CC
AC_USE_SYSTEM_EXTENSIONS
AC_MSG_CHECKING([whether $CC is GCC 16, Clang 22 or later])
AC_COMPILE_IFELSE([AC_LANG_PROGRAM([[#if defined __clang__ ? __clang_major__ < 22 : __GNUC__ < 16
                                     #error
                                     #endif]])],
                  [AC_MSG_RESULT([yes])],
                  [AC_MSG_RESULT([no])
                   AC_MSG_ERROR([fedcat is written in C23, and needs GCC 16 or Clang 22: apt-get install clang-22, and unset CC])])
AC_SYS_LARGEFILE
AM_PROG_AR
AC_PROG_RANLIB
AC_SUBST([ARFLAGS], [cr])	# automake's default, cru, warns on every archive

# The programs in tools/generate/ share libraries with fedcat, so a cross build compiles them for the target too.
AC_ARG_VAR([EMULATOR], [command that runs the target's programs during a cross build, such as qemu-aarch64])

PKG_PROG_PKG_CONFIG([0.29])
AS_IF([test -z "$PKG_CONFIG"],
      [AC_MSG_ERROR([pkg-config not found: apt-get install pkg-config])])

# FC_MISSING(PROBLEM, DEBIAN PACKAGE): all missing libraries are reported together, after the last test.
missing_libraries=
missing_packages=
AC_DEFUN([FC_MISSING], [missing_libraries="$missing_libraries$as_nl  $1" missing_packages="$missing_packages $2"])

# FC_PACKAGE(VARIABLE, MODULE AND VERSION, DEBIAN PACKAGE)
AC_DEFUN([FC_PACKAGE], [
  PKG_CHECK_MODULES([$1], [$2], [], [
    found=`$PKG_CONFIG --modversion m4_bpatsubst([$2], [ .*]) 2>/dev/null`
    AS_IF([test -z "$found"], [FC_MISSING([$2 not found], [$3])],
          [FC_MISSING([$2 is required, and this system has version $found: $$1_PKG_ERRORS], [$3])])])])

FC_PACKAGE([SODIUM],   [libsodium >= 1.0.18], [libsodium-dev])
FC_PACKAGE([NETTLE],   [nettle >= 3.7], [nettle-dev])
FC_PACKAGE([UV],       [libuv >= 1.44], [libuv1-dev])
FC_PACKAGE([ZSTD],     [libzstd >= 1.5], [libzstd-dev])
FC_PACKAGE([XML],      [libxml-2.0 >= 2.9], [libxml2-dev])
FC_PACKAGE([ARCHIVE],  [libarchive >= 3.6], [libarchive-dev])
FC_PACKAGE([PROJ],     [proj >= 9], [libproj-dev])
FC_PACKAGE([RAPTOR],   [raptor2 >= 2.0.15], [libraptor2-dev])
FC_PACKAGE([CMARK],    [libcmark-gfm >= 0.29.0.gfm.6], [libcmark-gfm-dev])
AC_CHECK_HEADER([cmark-gfm-core-extensions.h], [], [
  FC_MISSING([cmark-gfm-core-extensions.h not found], [libcmark-gfm-extensions-dev])])
FC_PACKAGE([YAML],     [yaml-0.1 >= 0.2.5], [libyaml-dev])
FC_PACKAGE([ICU],      [icu-uc >= 70 icu-i18n >= 70], [libicu-dev])
FC_PACKAGE([UCHARDET], [uchardet >= 0.0.7], [libuchardet-dev])
FC_PACKAGE([CURL],     [libcurl >= 7.85], [libcurl4-gnutls-dev])
FC_PACKAGE([ZLIB],     [zlib >= 1.2.11], [zlib1g-dev])
FC_PACKAGE([PQ],       [libpq >= 13], [libpq-dev])
FC_PACKAGE([MHD],      [libmicrohttpd >= 0.9.73], [libmicrohttpd-dev])
FC_PACKAGE([SECCOMP],  [libseccomp >= 2.5], [libseccomp-dev])
FC_PACKAGE([GNUTLS],   [gnutls >= 3.7], [libgnutls28-dev])
# In Debian 13, xlsxwriter.pc requires minizip.pc, which libxlsxwriter-dev does not depend on.
PKG_CHECK_MODULES([XLSXWRITER], [xlsxwriter], [], [
  AC_CHECK_HEADER([xlsxwriter.h], [XLSXWRITER_LIBS=-lxlsxwriter],
                  [FC_MISSING([xlsxwriter.h not found], [libxlsxwriter-dev])])])
# The names of places are compiled from the XML files of Unicode CLDR.
AC_ARG_VAR([CLDR_DIR], [the folder "common" of Unicode CLDR @<:@/usr/share/unicode/cldr/common@:>@])
: "${CLDR_DIR:=/usr/share/unicode/cldr/common}"
AS_IF([test ! -f "$CLDR_DIR/subdivisions/en.xml"],
      [FC_MISSING([Unicode CLDR not found in $CLDR_DIR], [unicode-cldr-core])])
# Debian ships an lmdb.pc; upstream LMDB does not.
PKG_CHECK_MODULES([LMDB], [lmdb >= 0.9.24], [], [
  AC_CHECK_HEADER([lmdb.h],
    [AC_CHECK_LIB([lmdb], [mdb_env_create], [LMDB_LIBS=-llmdb], [FC_MISSING([liblmdb not found], [liblmdb-dev])])],
    [FC_MISSING([lmdb.h not found], [liblmdb-dev])])])
# The C library is msgpack.pc / -lmsgpackc up to 5.x, msgpack-c.pc after.
PKG_CHECK_MODULES([MSGPACK], [msgpack-c >= 4], [],
                  [FC_PACKAGE([MSGPACK], [msgpack >= 4], [libmsgpack-dev])])
# Snowball, jq, wslay and CRoaring come without a .pc file in Debian 12.
AC_CHECK_HEADER([libstemmer.h], [], [FC_MISSING([libstemmer.h not found], [libstemmer-dev])])
AC_SUBST([STEMMER_LIBS], [-lstemmer])
AC_CHECK_HEADER([jq.h], [], [FC_MISSING([jq.h not found], [libjq-dev])])
AC_SUBST([JQ_LIBS], [-ljq])
AC_CHECK_HEADER([wslay/wslay.h], [], [FC_MISSING([wslay/wslay.h not found], [libwslay-dev])])
AC_SUBST([WSLAY_LIBS], [-lwslay])
AC_CHECK_HEADER([bzlib.h], [], [FC_MISSING([bzlib.h not found], [libbz2-dev])])
AC_CHECK_HEADER([lzma.h], [], [FC_MISSING([lzma.h not found], [liblzma-dev])])
AS_IF([test -n "$missing_packages"], [AC_MSG_ERROR([libraries are missing:$missing_libraries
On Debian, run: apt-get install$missing_packages])])
PKG_CHECK_MODULES([CMOCKA], [cmocka >= 1.1.5], [have_cmocka=yes], [have_cmocka=no])
AM_CONDITIONAL([HAVE_CMOCKA], [test "$have_cmocka" = yes])
AS_IF([test "$have_cmocka" = no],
      [AC_MSG_WARN([cmocka not found, so no unit tests: apt-get install libcmocka-dev])])

# Only benchmarks use these; Xapian's is the one C++ file.  tests/bench/bench_search says what is missing.
AC_PROG_CXX
AC_LANG_PUSH([C++])
AC_COMPILE_IFELSE([AC_LANG_PROGRAM()], [have_cxx=yes], [have_cxx=no])
AC_LANG_POP([C++])
PKG_CHECK_MODULES([SQLITE], [sqlite3 >= 3.34], [have_sqlite=yes], [have_sqlite=no])
PKG_CHECK_MODULES([XAPIAN], [xapian-core >= 1.4], [have_xapian=$have_cxx], [have_xapian=no])
AM_CONDITIONAL([HAVE_SQLITE], [test "$have_sqlite" = yes])
AM_CONDITIONAL([HAVE_XAPIAN], [test "$have_xapian" = yes])

# Every flag below is known to both compilers: no need to probe.
WARN_CFLAGS="-std=gnu23 -Wall -Wextra -Wshadow -Wundef -Wvla -Wformat=2 \
-Wstrict-prototypes -Wmissing-prototypes -Wold-style-definition \
-Wwrite-strings -Wcast-qual -Wpointer-arith -Wconversion -Wno-sign-conversion"
AS_IF([test "$enable_werror" = yes], [WARN_CFLAGS="$WARN_CFLAGS -Werror"])

SAN_FLAGS=
AS_IF([test "$enable_asan" = yes], [SAN_FLAGS="$SAN_FLAGS -fsanitize=address"])
AS_IF([test "$enable_ubsan" = yes],
      [SAN_FLAGS="$SAN_FLAGS -fsanitize=undefined -fno-sanitize-recover=all"])
AS_IF([test "$enable_tsan" = yes], [
  AS_IF([test "$enable_asan" = yes],
        [AC_MSG_ERROR([--enable-tsan and --enable-asan cannot be combined])])
  SAN_FLAGS="$SAN_FLAGS -fsanitize=thread"])
AS_IF([test "$enable_coverage" = yes], [
  AC_CHECK_PROG([GCOVR], [gcovr], [gcovr])
  AS_IF([test -z "$GCOVR"], [AC_MSG_ERROR([--enable-coverage needs gcovr 8.9 or later from PyPI])])
  SAN_FLAGS="$SAN_FLAGS --coverage"])
AM_CONDITIONAL([COVERAGE], [test "$enable_coverage" = yes])

# Code under test is built with -fsanitize=fuzzer-no-link; only the fuzz
# programs link the engine, which brings its own main().
FUZZ_LDFLAGS=
AS_IF([test "$enable_fuzz" = yes], [
  SAN_FLAGS="$SAN_FLAGS -fsanitize=fuzzer-no-link"
  FUZZ_LDFLAGS="-fsanitize=fuzzer"])
AM_CONDITIONAL([FUZZ], [test "$enable_fuzz" = yes])
AC_SUBST([FUZZ_LDFLAGS])

# Fail here, with a sentence, rather than in the middle of the build.
AS_IF([test -n "$SAN_FLAGS"], [
  AC_MSG_CHECKING([whether $CC links with$SAN_FLAGS])
  save_CFLAGS=$CFLAGS; CFLAGS="$CFLAGS $SAN_FLAGS"
  AC_LINK_IFELSE([AC_LANG_PROGRAM()], [AC_MSG_RESULT([yes])],
                 [AC_MSG_RESULT([no])
                  AC_MSG_ERROR([the compiler does not support these options (fuzzing needs CC=clang-22)])])
  CFLAGS=$save_CFLAGS])

# FC_HARDEN(FLAGS): add flags that compile and link without a warning.
AC_DEFUN([FC_HARDEN], [
  AC_MSG_CHECKING([whether $CC supports $1])
  save_CFLAGS=$CFLAGS; CFLAGS="$CFLAGS -Werror $1"
  AC_LINK_IFELSE([AC_LANG_SOURCE([[#include <string.h>
                                   int main(int count, char **words) {
                                     char text[4] = "";
                                     return text[strlen(words[0]) % count]; }]])],
                 [supported=yes], [supported=no])
  CFLAGS=$save_CFLAGS
  AC_MSG_RESULT([$supported])
  AS_IF([test "$supported" = yes], [HARDEN_CFLAGS="$HARDEN_CFLAGS $1"])])

# Hardening, unless a sanitizer takes its place.  _FORTIFY_SOURCE needs optimisation.  An index
# outside an array of known length traps, which needs no sanitizer library.
HARDEN_CFLAGS=
HARDEN_LDFLAGS=
AS_IF([test -z "$SAN_FLAGS"], [
  HARDEN_CFLAGS="-fstack-protector-strong -fstack-clash-protection -fPIE"
  AS_CASE([$($CC -dumpmachine)], [x86_64*], [HARDEN_CFLAGS="$HARDEN_CFLAGS -fcf-protection"])
  AS_CASE([" $CFLAGS "], [*" -O0 "*], [],
          [*-D_FORTIFY_SOURCE*], [],
          [*" -O"*], [FC_HARDEN([-U_FORTIFY_SOURCE -D_FORTIFY_SOURCE=3])])
  FC_HARDEN([-ftrivial-auto-var-init=zero])
  FC_HARDEN([-fsanitize=bounds -fsanitize-trap=bounds])
  HARDEN_LDFLAGS="-pie -Wl,-z,relro,-z,now,-z,noexecstack"])

# What AddressSanitizer adds holds addresses by the hundred thousand, which each start would relocate.
AS_IF([test "$enable_asan" = yes], [HARDEN_LDFLAGS=-no-pie])

AM_CFLAGS="$WARN_CFLAGS $HARDEN_CFLAGS $SAN_FLAGS"
# Makefile.am names all libraries for each program, which loads those that it uses.
AM_LDFLAGS="-Wl,--as-needed $HARDEN_LDFLAGS $SAN_FLAGS"
AC_SUBST([AM_CFLAGS])
# Only a benchmark uses C++.  Its compiler may differ from $CC, and may not know the hardening options found above.
AM_CXXFLAGS="-std=c++23 -Wall -Wextra -fPIE $SAN_FLAGS"
AS_IF([test "$enable_ubsan" = yes], [AM_CXXFLAGS="$AM_CXXFLAGS -fno-sanitize=vptr"])
AS_IF([test "$enable_werror" = yes], [AM_CXXFLAGS="$AM_CXXFLAGS -Werror"])
AC_SUBST([AM_CXXFLAGS])
AC_SUBST([AM_LDFLAGS])

AC_CONFIG_FILES([Makefile])
AC_OUTPUT
