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

/** What a call will write under each key. A delete has no value. */
type Plan = Map<string, { readonly value?: string; readonly lifetime?: Lifetime }>;

/** Methods throw `CallError`s, and then have changed nothing. A member that is stopping refuses writes. */
export interface Entries extends Pick<View, 'get' | 'list' | 'watch'> {
  put(key: string, value: string, options?: PutOptions): void;
  delete(key: string | Delete): void;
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

  function planDelete(plan: Plan, request: Delete, path = ''): void {
    const prefix = checkDelete(request, path);
    for (const key of prefix === undefined ? [request.key!] : view.listHeld(prefix))
      plan.set(key, {});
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
    delete: (key) => apply((plan) => planDelete(plan, isRecord(key) ? key : { key })),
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
