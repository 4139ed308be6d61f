import { spawn } from 'node:child_process';
import { once } from 'node:events';
import fs from 'node:fs';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { findCompiler } from '../../../../practice/debug/type-errors.ts';
import { writeFiles } from '../../../support/temp-folder.ts';

type Item = { label: string; additionalTextEdits?: { newText: string }[] };

/** Starts TypeScript's language server, with just enough of a client to ask for completions. */
async function startServer() {
  const child = spawn(await findCompiler(), ['--lsp', '--stdio'], {
    stdio: ['pipe', 'pipe', 'ignore'],
  });
  const waiting: ((result: never) => void)[] = [];
  const send = (message: object): void => {
    const body = JSON.stringify({ jsonrpc: '2.0', ...message });
    child.stdin.write(`Content-Length: ${Buffer.byteLength(body)}\r\n\r\n${body}`);
  };
  let input = Buffer.alloc(0);
  child.stdout.on('data', (data: Buffer) => {
    input = Buffer.concat([input, data]);
    for (;;) {
      const [header, length] =
        /^Content-Length: (\d+)\r\n\r\n/.exec(input.toString('latin1', 0, 40)) ?? [];
      if (!header || input.length < header.length + Number(length)) return;
      const end = header.length + Number(length);
      const { id, method, result } = JSON.parse(input.toString('utf8', header.length, end));
      input = input.subarray(end);
      if (!method) waiting[id - 1](result as never);
      else if (id !== undefined) send({ id, result: null });
    }
  });
  const ask = <T>(method: string, params: object): Promise<T> =>
    new Promise((resolve) => send({ id: waiting.push(resolve), method, params }));
  return { child, send, ask };
}

/**
 * Returns the import that an editor adds to a new `file` when it completes each line's last word.
 * @param top a clone or a workspace
 */
export async function suggestImports(
  top: string,
  file: string,
  lines: readonly string[],
): Promise<string[]> {
  const text = lines.join('\n');
  writeFiles(top, { [file]: text });
  const { child, send, ask } = await startServer();
  try {
    await ask('initialize', {
      processId: process.pid,
      rootUri: pathToFileURL(top).href,
      capabilities: {},
    });
    send({ method: 'initialized', params: {} });
    const uri = pathToFileURL(path.join(top, file)).href;
    const textDocument = { uri, languageId: 'typescript', version: 1, text };
    send({ method: 'textDocument/didOpen', params: { textDocument } });
    const imports: string[] = [];
    for (const [line, code] of lines.entries()) {
      const position = { line, character: code.length };
      const { items } = await ask<{ items: Item[] }>('textDocument/completion', {
        textDocument: { uri },
        position,
      });
      const item = items.find(({ label }) => code.endsWith(` ${label}`));
      const resolved = item && (await ask<Item>('completionItem/resolve', item));
      imports.push(resolved?.additionalTextEdits?.[0]?.newText.trim() ?? '');
    }
    return imports;
  } finally {
    child.kill('SIGKILL');
    await once(child, 'exit');
    fs.rmSync(path.join(top, file));
  }
}
