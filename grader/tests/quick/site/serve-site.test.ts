import { once } from 'node:events';
import http from 'node:http';
import net from 'node:net';
import { expect, test } from 'vitest';
import { choosePort, serveSite } from '../../../site/serve-site.ts';

test.each([
  ['localhost:8080', 200],
  ['127.0.0.1', 200],
  ['[::1]:4000', 200],
  ['other.example', 403],
  ['localhost.other.example', 403],
  ['127.0.0.1.other.example:4000', 403],
])('a request with the Host header %s gets status %i', async (host, status) => {
  const server = await serveSite(new Map([['index.html', 'notes']]), 0, async () => undefined);
  const { port } = new URL(server.url);
  const request = http.get({ host: '127.0.0.1', port, headers: { host }, agent: false });
  const [response] = (await once(request, 'response')) as [http.IncomingMessage];
  response.resume();
  await server.close();
  expect(response.statusCode).toBe(status);
  expect(response.headers['cross-origin-resource-policy']).toBe('same-origin');
});

test('a second start detects the running server, and reuses its port once it closes', async () => {
  const server = await serveSite(new Map(), 0, async () => undefined);
  const port = Number(new URL(server.url).port);
  expect(await choosePort([port])).toEqual({ port, isServing: true });
  await server.close();
  expect(await choosePort([port])).toEqual({ port, isServing: false });
});

test('the server closes even if a tab holds a connection open', async () => {
  const server = await serveSite(new Map(), 0, async () => undefined);
  const port = Number(new URL(server.url).port);
  // Browsers open connections before they have a request to send.
  const tab = net.connect(port, '127.0.0.1');
  const ended = once(tab, 'close');
  expect(await choosePort([port])).toEqual({ port, isServing: true });
  await server.close();
  await ended;
});

test('another program on the port is not mistaken for the course', async () => {
  const other = http.createServer((_, response) => response.end('other')).listen(0, '127.0.0.1');
  await once(other, 'listening');
  const { port } = other.address() as { port: number };
  const course = await serveSite(new Map(), 0, async () => undefined);
  const next = Number(new URL(course.url).port);
  expect(await choosePort([port, next])).toEqual({ port: next, isServing: true });
  expect(await choosePort([port])).toEqual({ port: 0, isServing: false });
  other.close();
  await course.close();
});
