/** The flags and variables with which `gossip kv` and `gossip members` find their nodes. */
import { setTimeout as sleep } from 'node:timers/promises';
import type { Command, Option } from 'commander';
import { GossipError, inputError } from '../../../base/errors/index.ts';
import { readSecret } from '../../../base/schema/secret.ts';
import { type Client, createClient } from '../../../client/connect.ts';
import { createFailover, type Failover } from '../../../client/failover.ts';
import { type Endpoint, parseEndpoint, toBaseUrl } from '../../../server/endpoint.ts';
import { createPost } from '../../../transport/node-post.ts';
import { createChoiceOption, listFlag } from '../flags/flags.ts';
import {
  guardToken,
  loadClientCredentials,
  type TlsFlags,
  tlsOptions,
} from '../flags/tls-flags.ts';
import { notice } from '../terminal/print.ts';

const DEFAULT_NODE = '127.0.0.1:50051';
/** A restarted node that finds no ready neighbor counts as caught up after 10 to 15 s. */
const CATCH_UP_MS = 20_000;
const POLL_INTERVAL_MS = 200;

export interface ClientFlags extends TlsFlags {
  readonly node?: readonly string[];
}

export interface FormatFlags extends ClientFlags {
  readonly format: 'table' | 'json';
}

/** Add them last, because they begin a group. */
export function clientOptions(command: Command): Command {
  command.option(
    '--node <address,…>',
    `node to call, as host:port or as a URL; of several, the first that is ready (default: GOSSIP_NODE, or ${DEFAULT_NODE})`,
    listFlag,
  );
  return tlsOptions(
    command,
    'certificate authority (CA) of the nodes, such as the ca.pem of gossip configure',
  );
}

export function createFormatOption(): Option {
  return createChoiceOption('--format <format>', 'output format', ['table', 'json']).default(
    'table',
  );
}

export async function openClient(flags: ClientFlags): Promise<Client> {
  return createClient(await openFailover(flags), printError);
}

/** Like `openClient`, but waits until its node has compared its entries with the cluster's, as after a restart. */
export async function openCurrentClient(flags: ClientFlags): Promise<Client> {
  const failover = await openFailover(flags);
  const client = createClient(failover, printError);
  // Any read picks the node, or says what is wrong.
  await client.get('-');
  const end = performance.now() + CATCH_UP_MS;
  while (await failover.isCatchingUp()) {
    if (performance.now() > end)
      throw new GossipError(
        'failed',
        'the node has not caught up with its cluster, so its entries may be old: repeat the command once its /readyz succeeds, or name another one in --node',
      );
    await sleep(POLL_INTERVAL_MS);
  }
  return client;
}

async function openFailover(flags: ClientFlags): Promise<Failover> {
  const addresses = listNodes(flags);
  const token = readSecret('GOSSIP_TOKEN', process.env.GOSSIP_TOKEN);
  const credentials = await loadClientCredentials(flags);
  guardToken({ token, addresses, credentials }, flags, notice);
  const post = createPost(credentials, {
    untrusted: 'give the certificate of its authority as --tls-ca',
    plain: 'give the node as a URL with http://',
  });
  const nodes = addresses.map((node) => ({ ...node, url: toBaseUrl(node, credentials) }));
  return createFailover(nodes, { post, token, tokenName: 'GOSSIP_TOKEN' });
}

function printError({ message }: Error): void {
  notice(message);
}

function listNodes({ node }: ClientFlags): Endpoint[] {
  try {
    return (node ?? listFlag(process.env.GOSSIP_NODE || DEFAULT_NODE)).map(parseEndpoint);
  } catch (cause) {
    throw inputError(`${node ? '--node' : 'GOSSIP_NODE'}: ${(cause as GossipError).message}`, {
      cause,
    });
  }
}
