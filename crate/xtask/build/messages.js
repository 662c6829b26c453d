// Compiles the schema of the embed's messages with Ajv. This is part of the build, because the
// content security policy forbids a page to compile code.

import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { Ajv2020 } from 'ajv/dist/2020.js';
import standaloneCode from 'ajv/dist/standalone/index.js';

const WWW = new URL('../../../www/', import.meta.url);

/** Writes www/pkg/messages.js, and puts its types beside it. */
export function writeMessages() {
  const schema = JSON.parse(readFileSync(new URL('embed/messages.schema.json', WWW), 'utf8'));
  const ajv = new Ajv2020({
    schemas: [schema],
    code: { source: true, esm: true },
    messages: false,
    inlineRefs: false,
    // To count code points, the code would call `require`. Ajv logs that this option is deprecated.
    unicode: false,
    logger: false,
  });
  const validators = standaloneCode(ajv, {
    isHandshake: `${schema.$id}#/$defs/handshake`,
    isCommand: `${schema.$id}#/$defs/command`,
    isEvent: `${schema.$id}#/$defs/event`,
  });
  const parameters = JSON.stringify(schema.$defs.presentation.properties);
  const code = `${validators}\nexport const parameters = ${parameters};\n`;
  writeFileSync(new URL('pkg/messages.js', WWW), code);
  cpSync(new URL('embed/messages.d.ts', WWW), new URL('pkg/messages.d.ts', WWW));
}
