/** The part of the store that users read and write, with its limit. */
import { runCallback } from '../../base/log.ts';
import { isRecord } from '../../base/schema/record.ts';
import { formatCount } from '../../base/text/index.ts';
import { CallError, throwIfStopping } from '../../server/call-error.ts';
import type { MemberSettings } from '../settings.ts';
import type { Owners } from './owners.ts';
import {
  type Batch,
  checkBatch,
  checkDelete,
  checkDeletedCount,
  checkFields,
  checkKey,
  checkPut,
  type Delete,
  type Put,
  type PutOptions,
} from './requests.ts';
import type { Lifetime, Store } from './store.ts';
import { createView, type View } from './view.ts';
import { measureWrite, type Slot } from './write.ts';

/** The size of all values at which a node refuses to grow them. A storage without `append` gets them all for each write. */
export const MAX_STORE_BYTES = 16 * 1024 * 1024;

/** The keys that a delete by prefix takes at a time. */
const DELETE_SLICE = 1000;

/** What a call will write under each key. A delete has no value. */
type Plan = Map<string, { readonly value?: string; readonly lifetime?: Lifetime }>;

/** Methods throw `CallError`s, and then have changed nothing. A member that is stopping refuses writes. */
export interface Entries extends Pick<View, 'get' | 'list' | 'watch'> {
  put(key: string, value: string, options?: PutOptions): void;
  /**
   * Deletes the keys of a prefix in slices, so that calls and probes get through in between. It spares a key that is
   * written meanwhile, and rejects if the member stops before the last slice.
   */
  delete(key: string | Delete): Promise<void>;
  write(batch: Batch): void;
  /** Returns the winning write of a key, which may be a delete. */
  find(key: string): Slot | undefined;
  /** `bytes` is what counts toward the limit. */
  count(): Record<'values' | 'tombstones' | 'bytes', number>;
}

export function createEntries(
  store: Store,
  owners: Owners,
  stopping: AbortSignal,
  { name, seeds, onEntry, nameOption, log }: MemberSettings,
): Entries {
  const view = createView(store, owners);

  function planPut(plan: Plan, put: Put, path = ''): void {
    const ttlMs = checkPut(put, path);
    if (put.ephemeral && seeds.length === 0)
      throw new CallError(
        `${path}ephemeral needs a common list of members, which a graph does not have: give a ttl instead and renew it, or start the nodes with ${nameOption('join')}`,
        'FailedPrecondition',
      );
    plan.set(put.key, { value: put.value, lifetime: { ttlMs, owner: put.ephemeral ? name : '' } });
  }

  function listKeys(request: Delete, path = ''): string[] {
    const prefix = checkDelete(request, path);
    return prefix === undefined ? [request.key!] : view.listHeld(prefix);
  }

  function planDelete(plan: Plan, request: Delete, path: string): void {
    for (const key of listKeys(request, path)) plan.set(key, {});
    checkDeletedCount(plan.size);
  }

  async function deleteInSlices(request: Delete): Promise<void> {
    throwIfStopping(stopping);
    const position = store.position();
    for (const [index, key] of listKeys(request).entries()) {
      if (index > 0 && index % DELETE_SLICE === 0) {
        await new Promise((resolve) => setTimeout(resolve));
        throwIfStopping(stopping);
      }
      if ((store.slots.get(key)?.position ?? 0) <= position) store.write(key);
    }
  }

  function checkRoom(plan: Plan): void {
    let growth = 0;
    for (const [key, { value }] of plan) {
      const old = store.slots.get(key);
      if (old?.write.value !== undefined) growth -= old.bytes;
      if (value !== undefined) growth += measureWrite(key, value);
    }
    if (growth <= 0 || store.counts.bytes + growth <= MAX_STORE_BYTES) return;
    const hidden = view.countHidden();
    const advice =
      hidden > 0
        ? `. That counts ${formatCount(hidden, 'hidden entry', 'hidden entries')}, as of a failed member, which a delete by prefix also removes`
        : '';
    throw new CallError(
      `the entries would take more than ${formatCount(MAX_STORE_BYTES, 'byte')}: delete or shorten values${advice}`,
      'ResourceExhausted',
    );
  }

  function apply(fill: (plan: Plan) => void): void {
    throwIfStopping(stopping);
    const plan: Plan = new Map();
    fill(plan);
    checkRoom(plan);
    for (const [key, { value, lifetime }] of plan) store.write(key, value, lifetime);
  }

  if (onEntry !== undefined)
    view.watch(({ key, value }) => runCallback('onEntry', () => onEntry(key, value), log));
  return {
    list: view.list,
    watch: view.watch,
    count: () => ({ values: view.size(), ...store.counts }),
    put: (key, value, options = {}) =>
      apply((plan) => {
        checkFields('options', options, ['ttl', 'ephemeral']);
        planPut(plan, { ...options, key, value });
      }),
    delete: (key) => deleteInSlices(isRecord(key) ? key : { key }),
    write: (batch) =>
      apply((plan) => {
        checkBatch(batch);
        for (const [index, request] of batch.deletes?.entries() ?? [])
          planDelete(plan, request, `deletes[${index}].`);
        for (const [index, put] of batch.puts?.entries() ?? [])
          planPut(plan, put, `puts[${index}].`);
      }),
    get(key) {
      checkKey(key);
      return view.get(key);
    },
    find(key) {
      checkKey(key);
      return store.slots.get(key);
    },
  };
}
