import { transform } from 'esbuild';

export const PACKED_HEADER = '// @ts-nocheck -- packed: this file is not meant to be read\n';

/**
 * Minifies a module so that it's hard to read. Export and method names are preserved, so other
 * modules can still import it and extend its classes.
 */
export async function packCode(file: string, source: Buffer): Promise<Buffer> {
  if (source.toString().startsWith(PACKED_HEADER)) return source;
  const { code } = await transform(source, {
    sourcefile: file,
    loader: 'ts',
    minify: true,
    format: 'esm',
    charset: 'utf8',
    legalComments: 'none',
    tsconfigRaw: { compilerOptions: { verbatimModuleSyntax: true } },
  });
  return Buffer.from(PACKED_HEADER + code);
}
