/** Says which default the level `none` stands for. JSON and CSV keep that level, whereas people see the default. */
import { DEFAULT_GRACE } from '../../../../simulator/model/faults/settings.ts';
import type { Levels } from '../variables.ts';

/** The defaults of the fields that specs leave out, by column. */
const DEFAULTS = new Map([
  ['leave_grace_ms', DEFAULT_GRACE],
  ['leave_until_ms', 'never'],
  ['leave_address', 'same'],
  ['restart_address', 'same'],
  ['rolling_restart_address', 'same'],
  ['partition_inbound', 'false'],
  ['partition_datagrams', 'false'],
  ['partition_peers', 'the other nodes'],
  ['pause_from_ms', '0ms'],
  ['pause_until_ms', 'never'],
  ['slow_from_ms', '0ms'],
  ['slow_until_ms', 'never'],
  ['join_over_ms', '0ms'],
  ['join_contact', 'random'],
  ['until_among', 'up'],
]);

/** Returns the text of a variable's default, if that is what `none` means in these samples. */
export function describeDefault(name: string, all: readonly Levels[]): string | undefined {
  const unset = all.filter((levels) => levels[name] === 'none');
  if (unset.length === 0) return undefined;
  const lack = (...names: string[]) =>
    unset.every((levels) => names.every((other) => (levels[other] ?? 'none') === 'none'));
  // Nodes that do not leave have no grace period.
  if (name === 'rolling_restart_grace_ms')
    return unset.some((levels) => levels.rolling_restart_leave === 'true')
      ? DEFAULT_GRACE
      : undefined;
  if (name === 'until_rounds') return lack('until_fixed', 'until_coverage') ? '1' : undefined;
  const [, fault] = /^(rolling_restart|churn)_(?:share|count|nodes|where)$/.exec(name) ?? [];
  if (fault && lack(`${fault}_share`, `${fault}_count`, `${fault}_nodes`)) return 'all';
  return DEFAULTS.get(name);
}
