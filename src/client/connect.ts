import { GossipError, inputError } from '../base/errors/index.ts';
import { isRecord } from '../base/schema/record.ts';
import { readSecret } from '../base/schema/secret.ts';
import type { MemberInfo } from '../member/membership/member-list.ts';
import {
  type Batch,
  checkBatch,
  checkDelete,
  checkFields,
  checkKey,
  checkPut,
  type Delete,
  type PutOptions,
} from '../member/store/requests.ts';
import { isLoopback } from '../server/address.ts';
import { forProgram } from '../server/call-error.ts';
import { parseEndpoint, toBaseUrl, usesTls } from '../server/endpoint.ts';
import { createFailover, ENTRIES, type Failover } from './failover.ts';
import { backOff } from './follow.ts';
import {
  checkPrefix,
  createLastingMethods,
  type EntryInfo,
  type LastingMethods,
} from './lasting.ts';
import { postWith, SILENCE_MS } from './protocol.ts';

const MEMBERS = 'gossip.v1.MemberService';
/** `ready` reports why it waits after so many attempts, which take as long as a node needs to start. */
const QUIET_ATTEMPTS = 6;

export interface ClientOptions {
  /** The `GOSSIP_TOKEN` of the nodes, or their `READ_TOKEN`. */
  readonly token?: string;
  /** Allows the token to go to an `http://` URL beyond loopback. */
  readonly insecure?: boolean;
  /** Makes the requests, for example with a client certificate. Default: the global one. */
  readonly fetch?: typeof globalThis.fetch;
  /** Hears when a watch, a mirror, a registration or `ready` begins to fail. They keep trying. Default: `console.warn`. */
  readonly onError?: (error: Error) => void;
}

/**
 * The methods of an embedded node, for nodes in other processes. They reject with a GossipError. Its `reason` is
 * `unavailable` if no node took the call, and `unknown` if a write may or may not have taken effect.
 */
export interface Client extends LastingMethods {
  /** Resolves once a node answers calls, however long that takes. */
  readonly ready: () => Promise<void>;
  readonly put: (key: string, value: string, options?: PutOptions) => Promise<void>;
  readonly get: (key: string) => Promise<string | undefined>;
  /** Deletes a key, or with `{ prefix }`, the keys that the node has. */
  readonly delete: (key: string | Delete) => Promise<void>;
  /** Applies many puts and deletes: on one node all or none. */
  readonly write: (batch: Batch) => Promise<void>;
  /** Returns the entries whose keys begin with a prefix, in the order of their keys. It reads 1,000 at a time. */
  readonly entries: (prefix?: string) => Promise<Map<string, string>>;
  /** Returns the same entries with their TTLs and owners. */
  readonly listEntries: (prefix?: string) => Promise<EntryInfo[]>;
  /** Returns the sorted names of the members that are alive or suspect. */
  readonly members: () => Promise<string[]>;
  /** Returns all members, also those that have failed or left, in the order of their names. */
  readonly listMembers: () => Promise<MemberInfo[]>;
  /** Replaces all tags of the node. It needs a client with one URL. */
  readonly setTags: (tags: Readonly<Record<string, string>>) => Promise<void>;
  /** Ends all calls, watches, mirrors and renewals. */
  readonly close: () => Promise<void>;
}

/**
 * Returns a client of the nodes of one cluster. It makes no call yet.
 *
 * @param urls each a URL or `host:port`, in the order in which it tries them
 * @throws GossipError `input` if a URL or an option is invalid
 */
export function connect(
  urls: string | URL | readonly (string | URL)[],
  options: ClientOptions = {},
): Client {
  forProgram(() => checkFields('options', options, ['token', 'insecure', 'fetch', 'onError']));
  const { insecure, fetch = globalThis.fetch, onError = console.warn } = options;
  const list = [urls].flat().map((url) => (url instanceof URL ? url.href : url));
  if (list.length === 0 || list.some((url) => typeof url !== 'string'))
    throw inputError(
      'a URL is missing: give those of some nodes, such as "http://127.0.0.1:50051"',
    );
  const nodes = list.map((url) => parseEndpoint(url.trim()));
  const token = readSecret('the option token', options.token);
  const exposed = nodes.find((node) => !isLoopback(node.host) && !usesTls(node));
  if (token !== '' && exposed !== undefined && insecure !== true)
    throw inputError(
      `the token would cross the network unencrypted (${exposed.host}): use https://, or set the option insecure to true`,
    );
  const caller = { post: postWith(fetch), token, tokenName: 'the option token' };
  const located = nodes.map((node) => ({ ...node, url: toBaseUrl(node) }));
  return createClient(createFailover(located, caller), onError);
}

/** JSON leaves out the fields that are empty. */
interface WatchResponse {
  readonly key: string;
  readonly value?: string;
  readonly member: MemberInfo;
  readonly removed?: true;
  readonly synced?: true;
  readonly heartbeat?: true;
}

export function createClient(failover: Failover, onError: (error: Error) => void): Client {
  const closing = new AbortController();
  const { signal } = closing;
  const read = <Response>(method: string, request: object, silenceMs?: number) =>
    failover.read<Response>({ method, request, signal, silenceMs });

  /** It checks here what the node checks again, because JSON would hide some mistakes, and the node words others badly. */
  async function write(method: string, request: object, check: () => void): Promise<void> {
    forProgram(check);
    await failover.write({ method: `${ENTRIES}/${method}`, request, signal });
  }

  async function* watch<Item>(
    service: string,
    request: object,
    signal: AbortSignal,
    toItem: (response: WatchResponse) => Item,
  ): AsyncGenerator<Item | 'synced'> {
    const call = { method: `${service}/Watch`, request: { ...request, heartbeat: true }, signal };
    for await (const response of failover.stream<WatchResponse>(call))
      if (!response.heartbeat) yield response.synced ? 'synced' : toItem(response);
  }

  async function ready(): Promise<void> {
    for (let failures = 0; ; await backOff(failures++, signal)) {
      try {
        return void (await read(`${ENTRIES}/List`, { pageSize: 1 }));
      } catch (error) {
        if (!hasReason(error, 'unavailable')) throw error;
        if (failures === QUIET_ATTEMPTS) onError(error as Error);
      }
    }
  }

  async function get(key: string): Promise<string | undefined> {
    forProgram(() => checkKey(key));
    try {
      return (await read<EntryInfo>(`${ENTRIES}/Get`, { key })).value;
    } catch (error) {
      if (hasReason(error, 'not_found')) return undefined;
      throw error;
    }
  }

  async function listEntries(prefix = ''): Promise<EntryInfo[]> {
    checkPrefix(prefix);
    const all: EntryInfo[] = [];
    let pageToken: string | undefined;
    do {
      type Page = { entries?: EntryInfo[]; nextPageToken?: string };
      const page = await read<Page>(`${ENTRIES}/List`, { prefix, pageToken });
      for (const { key, value, ttl = '', owner = '' } of page.entries ?? [])
        all.push({ key, value, ttl, owner });
      pageToken = page.nextPageToken;
    } while (pageToken);
    return all;
  }

  async function listMembers(): Promise<MemberInfo[]> {
    const { members } = await read<{ members: MemberInfo[] }>(`${MEMBERS}/List`, {});
    return members.map(toMember);
  }

  return {
    ...createLastingMethods({
      watch: (prefix, signal) =>
        watch(ENTRIES, { prefix }, signal, ({ key, value }) => ({ key, value })),
      watchMembers: (signal) =>
        watch(MEMBERS, {}, signal, ({ member, removed }) => ({
          ...toMember(member),
          ...(removed && { removed }),
        })),
      put: (put, silenceMs) => read(`${ENTRIES}/Put`, put, Math.min(silenceMs, SILENCE_MS)),
      delete: (key, silenceMs) =>
        read(`${ENTRIES}/Delete`, { key }, Math.min(silenceMs, SILENCE_MS)),
      closed: signal,
      onError,
    }),
    listEntries,
    listMembers,
    ready,
    get,
    delete(key) {
      const request = isRecord(key) ? key : { key };
      return write('Delete', request, () => checkDelete(request, ''));
    },
    put: (key, value, options = {}) =>
      write('Put', { ...options, key, value }, () => {
        checkFields('options', options, ['ttl', 'ephemeral']);
        checkPut({ ...options, key, value }, '');
      }),
    write: (batch) => write('Write', batch, () => checkWholeBatch(batch)),
    entries: async (prefix) =>
      new Map((await listEntries(prefix)).map(({ key, value }) => [key, value])),
    members: async () =>
      (await listMembers())
        .filter(({ status }) => status === 'alive' || status === 'suspect')
        .map(({ name }) => name),
    async setTags(tags) {
      if (failover.nodeCount > 1)
        throw inputError(
          'tags belong to one node, but this client has several: connect to only that node',
        );
      // Without this, a Map would become an empty object.
      forProgram(() => checkFields('tags', tags, Object.keys(tags ?? {})));
      await failover.write({ method: `${MEMBERS}/SetTags`, request: { tags }, signal });
    },
    close: async () => closing.abort(new GossipError('failed', 'the client is closed')),
  };
}

function checkWholeBatch(batch: Batch): void {
  checkBatch(batch);
  for (const [index, request] of batch.deletes?.entries() ?? [])
    checkDelete(request, `deletes[${index}].`);
  for (const [index, put] of batch.puts?.entries() ?? []) checkPut(put, `puts[${index}].`);
}

function toMember({
  name,
  address = '',
  zone = '',
  tags = {},
  status,
  sinceMs = 0,
}: MemberInfo): MemberInfo {
  return { name, address, zone, tags, status, sinceMs };
}

function hasReason(error: unknown, reason: string): boolean {
  return error instanceof GossipError && error.reason === reason;
}
