import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { parse } from 'yaml';
import { kubeConfig } from '../../../src/kubernetes/api/api-server.fixture.ts';
import { createObjectNames, LABELS } from '../../../src/kubernetes/operator/names.ts';
import { GRAPHS } from '../../../src/kubernetes/runner-pod/assignment.fixture.ts';
import { spansOf } from '../../../src/server/telemetry/collector.fixture.ts';

/** An API server of a cluster with Graphs and one finished Simulation. It also collects traces. */
export interface ApiServer {
  readonly url: string;
  /** Names of the received spans. */
  readonly spans: readonly string[];
  /** Content of a kubeconfig. */
  readonly config: string;
  /** Starts to return Graphs. Earlier requests for a Graph wait until then. */
  giveGraphs(): void;
  close(): void;
}

/** The finished Simulation. */
export const SERVED = 'played';
const metadata = { name: SERVED, namespace: 'lab', uid: 'uid-1' };
const simulation = { metadata, spec: {}, status: { state: 'Complete' } };
const runner = {
  metadata: {
    name: 'runner-0',
    labels: {
      [LABELS.component]: 'runner',
      'batch.kubernetes.io/job-name': createObjectNames(metadata, 0).runner,
    },
  },
  status: { phase: 'Succeeded' },
};

/** Starts the server on a free port. */
export async function startApiServer(): Promise<ApiServer> {
  const { promise: given, resolve: giveGraphs } = Promise.withResolvers<void>();
  const spans: string[] = [];
  const server = createServer(async (request, response) => {
    let body = '';
    for await (const piece of request) body += piece;
    const answer = (status: number, value: object) => {
      response.writeHead(status, { 'Content-Type': 'application/json' });
      response.end(JSON.stringify(value));
    };
    const { pathname, searchParams } = new URL(request.url!, 'http://api');
    const [, graph] = /\/graphs\/(\w+)$/.exec(pathname) ?? [];
    if (graph !== undefined) {
      await given;
      answer(200, parse(GRAPHS[graph]));
    } else if (pathname === '/v1/traces') {
      spans.push(...spansOf(JSON.parse(body)).map(({ name }) => name));
      answer(200, {});
    } else if (searchParams.has('watch')) {
      response.writeHead(200, { 'Content-Type': 'application/json' }).flushHeaders();
    } else if (pathname.endsWith(`/simulations/${SERVED}`)) {
      answer(200, simulation);
    } else if (pathname.endsWith('/pods')) {
      answer(200, { kind: 'List', metadata: { resourceVersion: '1' }, items: [runner] });
    } else if (pathname.endsWith('/runner-0/log')) {
      response.end('2026-01-02T03:04:05.123456789Z the log of a runner\n');
    } else if (request.method !== 'GET') {
      const { metadata, ...sent } = JSON.parse(body);
      answer(200, { ...sent, metadata: { ...metadata, resourceVersion: '2' } });
    } else if (/\/(simulations|jobs)$/.test(pathname)) {
      answer(200, { kind: 'List', metadata: { resourceVersion: '1' }, items: [] });
    } else {
      answer(404, { kind: 'Status', code: 404, reason: 'NotFound', message: 'not found' });
    }
  });
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  const { port } = server.address() as AddressInfo;
  const url = `http://127.0.0.1:${port}`;
  return {
    url,
    spans,
    config: kubeConfig(url),
    giveGraphs,
    close() {
      server.closeAllConnections();
      server.close();
    },
  };
}
