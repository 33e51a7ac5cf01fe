/* tools/command/get/model.h - `fedcat model install`: converts the publisher's files into the
 * built-in model of this installation. */
#ifndef TOOLS_COMMAND_GET_MODEL_H
#define TOOLS_COMMAND_GET_MODEL_H

#include "tools/command/call.h"

/* The source, and the SHA-256 of its files.  tools/fetch-model also reads these lines. */
#define TOOLS_MODEL_ENDPOINT  "https://huggingface.co"
#define TOOLS_MODEL_NAME      "ibm-granite/granite-embedding-107m-multilingual"
#define TOOLS_MODEL_REVISION  "d6cffd338414d6a1c1f5decfad5fec62eebc90d5"
#define TOOLS_MODEL_TOKENIZER "7fc9e475f2ac473f070052d92b0c46ec2b91d9cd672935feb6fd837a65d33f78"
#define TOOLS_MODEL_WEIGHTS   "ae6f20cc5dc433041118c900b652d87532e1335dade78c37765f0b94d1161283"

/* Returns an exit status. */
int tools_command_model_install(const struct tools_call *call);

#endif
