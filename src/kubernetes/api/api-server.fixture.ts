import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { KubeClient } from './client.ts';
import { connectKubernetes } from './connection.ts';
import { openCluster } from './open-client.ts';

/** A request that a scripted API server received. */
export interface ApiCall {
  readonly method: string;
  readonly path: string;
  readonly query: URLSearchParams;
  readonly headers: IncomingMessage['headers'];
  readonly body: string;
}

/** Answers a request to a scripted API server. */
export type ApiReply = (response: ServerResponse, asked: ApiCall) => void;

/** Answers with a JSON object. */
export const json =
  (value: object, status = 200, headers: Record<string, string> = {}): ApiReply =>
  (response) => {
    response.writeHead(status, { 'Content-Type': 'application/json', ...headers });
    response.end(JSON.stringify(value));
  };

/** Answers with a Status, like an API server that reports an error. */
export const status = (code: number, reason: string, message = 'said by a test'): ApiReply =>
  json({ kind: 'Status', code, reason, message }, code);

/** Sends half a response and closes the connection. Without any response, Deno would retry by itself. */
export const cut: ApiReply = (response) => {
  response.writeHead(200, { 'Content-Length': '100' });
  response.write('{');
  setTimeout(() => response.destroy(), 5);
};

/** Starts an API server that answers requests with `answer`, and calls the test with a client of it. */
export async function withApiServer(
  answer: (asked: ApiCall) => ApiReply,
  use: (cluster: KubeClient, asked: readonly ApiCall[]) => Promise<void>,
): Promise<void> {
  const all: ApiCall[] = [];
  const server = createServer(async (request, response) => {
    let body = '';
    for await (const chunk of request) body += chunk;
    const { pathname: path, searchParams: query } = new URL(request.url ?? '', 'http://test');
    const asked = { method: request.method ?? '', path, query, headers: request.headers, body };
    all.push(asked);
    answer(asked)(response, asked);
  });
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  const { port } = server.address() as AddressInfo;
  const folder = mkdtempSync(join(tmpdir(), 'gossip-kubernetes-'));
  const KUBECONFIG = join(folder, 'config');
  writeFileSync(KUBECONFIG, kubeConfig(`http://127.0.0.1:${port}`));
  const connection = await connectKubernetes({ KUBECONFIG });
  try {
    await use(openCluster(connection, { fieldManager: 'gossip-test' }), all);
  } finally {
    connection.close();
    server.closeAllConnections();
    await new Promise((resolve) => server.close(resolve));
    rmSync(folder, { recursive: true });
  }
}

/** Returns a kubeconfig with one cluster, whose user has the token `secret`. */
export function kubeConfig(server: string): string {
  return JSON.stringify({
    apiVersion: 'v1',
    kind: 'Config',
    clusters: [{ name: 'c', cluster: { server } }],
    users: [{ name: 'u', user: { token: 'secret\n' } }],
    contexts: [{ name: 'x', context: { cluster: 'c', user: 'u', namespace: 'home' } }],
    'current-context': 'x',
  });
}
