libeditor_a_SOURCES += \
	%D%/appointment.c %D%/appointment.h \
	%D%/audit.c %D%/audit.h \
	%D%/audit_page.c \
	%D%/challenge.c %D%/challenge.h \
	%D%/commands.c %D%/commands.h \
	%D%/consent.c %D%/consent.h %D%/consent_record.c \
	%D%/credentials.c \
	%D%/directory.c %D%/directory.h \
	%D%/gate.c %D%/gate.h \
	%D%/invitation.c \
	%D%/module.c %D%/module.h \
	%D%/outbox.c %D%/outbox.h \
	%D%/passkey.c %D%/passkey.h \
	%D%/password.c %D%/password.h \
	%D%/programs.c %D%/programs.h \
	%D%/record.c %D%/record.h \
	%D%/recovery.c %D%/recovery.h \
	%D%/restored.c %D%/restored.h %D%/restored_notice.c \
	%D%/session.c %D%/session.h \
	%D%/sign_in.c \
	%D%/state.c %D%/state.h \
	%D%/store.c %D%/store.h \
	%D%/throttle.c %D%/throttle.h \
	%D%/webauthn.c %D%/webauthn.h \
	%D%/pages.h
