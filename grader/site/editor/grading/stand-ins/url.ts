/** The functions that `stack-mapper.ts` imports from `node:querystring` and `node:url`. */
export function unescape(text: string): string {
  try {
    return decodeURIComponent(text);
  } catch {
    return text;
  }
}

export const fileURLToPath = (url: string): string => unescape(new URL(url).pathname);
