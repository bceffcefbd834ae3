import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { createClient } from '@connectrpc/connect';
import { createGrpcTransport } from '@connectrpc/connect-node';
import { Health } from '../../../src/base/gen/grpc/health/v1/health_pb.ts';
import { ServerReflection } from '../../../src/base/gen/grpc/reflection/v1/reflection_pb.ts';
import { exposed } from '../../../src/server/telemetry/exposed.fixture.ts';

/** Maximum time until a server listens on a busy machine, in milliseconds. */
const STARTED = 120_000;

/** Returns a summary of a page in one line or a few: for metrics, only their names; nothing that changes each time. */
export async function pageAt(url: string, path: string): Promise<string> {
  const response = await fetch(url + path);
  const text = await response.text();
  const said =
    path === '/metrics' ? [...exposed(text).keys()].join('\n  ') : `${text.length} characters`;
  return `${path}: ${response.status} ${response.headers.get('Content-Type')}\n  ${said}`;
}

/** Waits until a health check succeeds. */
export async function waitFor(url: string): Promise<void> {
  const end = performance.now() + STARTED;
  while (!(await fetch(url).catch(() => null))?.ok) {
    if (performance.now() > end) throw new Error(`${url} did not say that all is well`);
    await sleep(50);
  }
}

/** Returns the responses of gRPC's health and reflection services. */
export async function servicesAt(url: string): Promise<string> {
  const transport = createGrpcTransport({ baseUrl: url });
  const { status } = await createClient(Health, transport).check({});
  const names: string[] = [];
  async function* question() {
    yield { messageRequest: { case: 'listServices' as const, value: '' } };
  }
  const reflection = createClient(ServerReflection, transport);
  for await (const { messageResponse } of reflection.serverReflectionInfo(question())) {
    if (messageResponse.case !== 'listServicesResponse') throw new Error(messageResponse.case);
    names.push(...messageResponse.value.service.map(({ name }) => name));
  }
  return `health ${status}, services ${names.join(' ')}`;
}

/** Returns the paths of the files that the checkout's page consists of. The bundle has them in one file. */
export function pageFiles(): string[] {
  const folder = 'src/apps/web-ui/web/dist';
  return readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map((entry) => join(entry.parentPath, entry.name).slice(folder.length))
    .sort();
}
