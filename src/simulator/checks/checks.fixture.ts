import { strategiesWith } from '../../apps/library/plugins.ts';
import { resolveTarget } from '../fuzz/target.ts';

/** Plans a run of a custom protocol. By default, node 0 publishes one item, and messages take 50 ms. */
export async function planRun(handlers, changes = {}) {
  const mine = { summary: 'a test', publish() {}, receive() {}, ...handlers };
  const defaults = { protocol: 'mine', nodes: 2, source: 0, items: 1, duration: '10s', seed: 1 };
  const settings = { ...defaults, ...changes };
  const { plan } = await resolveTarget({ settings }, strategiesWith({ protocols: { mine } }));
  return plan(settings);
}
