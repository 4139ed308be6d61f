/** The entry point of the fallback bundler's script, which runs esbuild as WebAssembly. */
import * as esbuild from 'esbuild-wasm';

/** `esbuild.wasm`, gzipped and base64-encoded. The build defines this constant. */
declare const PACKED_WASM: string;

export async function startEsbuild(): Promise<typeof esbuild> {
  const text = atob(PACKED_WASM);
  const packed = new Uint8Array(text.length);
  for (let i = 0; i < text.length; i++) packed[i] = text.charCodeAt(i);
  const bytes = new Blob([packed]).stream().pipeThrough(new DecompressionStream('gzip'));
  const wasmModule = await WebAssembly.compile(await new Response(bytes).arrayBuffer());
  await esbuild.initialize({ wasmModule });
  return esbuild;
}
