/**
 * A minimal debugger: `node inspect-client.mjs INSPECTOR_URL FILE_URL LINE`. It sets a breakpoint
 * through inline source maps, and prints the variable `reached` whenever the breakpoint is hit.
 */
import { allGeneratedPositionsFor, TraceMap } from '@jridgewell/trace-mapping';

const [, , url, source, line] = process.argv;
const socket = new WebSocket(url);
let lastId = 0;
const send = (method, params) => socket.send(JSON.stringify({ id: ++lastId, method, params }));

const handlers = {
  'Debugger.scriptParsed'({ sourceMapURL, hash }) {
    if (!sourceMapURL?.startsWith('data:')) return;
    const map = new TraceMap(String(Buffer.from(sourceMapURL.split(',')[1], 'base64')));
    const [at] = allGeneratedPositionsFor(map, { source, line: Number(line), column: 0 });
    if (!at) return;
    const position = { lineNumber: at.line - 1, columnNumber: at.column };
    send('Debugger.setBreakpointByUrl', { scriptHash: hash, ...position });
  },
  'Debugger.paused'({ hitBreakpoints, callFrames: [{ callFrameId }] }) {
    if (hitBreakpoints?.length)
      send('Debugger.evaluateOnCallFrame', { callFrameId, expression: 'reached' });
    send('Debugger.resume');
  },
  'NodeRuntime.waitingForDisconnect': () => socket.close(),
};
socket.addEventListener('message', ({ data }) => {
  const { method, params, result } = JSON.parse(data);
  if (result?.result) console.log(result.result.description);
  handlers[method]?.(params);
});
socket.addEventListener('open', () => {
  send('Debugger.enable');
  send('Debugger.setInstrumentationBreakpoint', {
    instrumentation: 'beforeScriptWithSourceMapExecution',
  });
  send('NodeRuntime.notifyWhenWaitingForDisconnect', { enabled: true });
  send('Runtime.runIfWaitingForDebugger');
});
