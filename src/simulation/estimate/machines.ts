import { quantityOf } from '../../base/schema/index.ts';
import type { DeploymentSpec } from '../plan/index.ts';
import type { Pods } from './cluster.ts';

/** A machine of a cluster, as its scheduler sees it. */
export interface Machine {
  readonly labels: Readonly<Record<string, string>>;
  /**
   * The taints, which keep pods away that do not tolerate them. A machine that is not ready or cordoned also has one.
   */
  readonly taints: readonly Taint[];
  /** The total that its pods may request, by resource (pods, cpu, memory …). */
  readonly allocatable: Readonly<Record<string, string>>;
}

interface Taint {
  readonly key: string;
  readonly value?: string;
  readonly effect: string;
}

type PodSpec = NonNullable<DeploymentSpec['pod']>;
type Toleration = NonNullable<PodSpec['tolerations']>[number];

/** Tolerance for quotients that are slightly below a whole number because of rounding. */
const ROUNDING = 1e-9;

/** Returns the machines on which the pods of a Simulation can be scheduled. */
export function usableMachines(
  machines: readonly Machine[],
  { nodeSelector = {}, tolerations = [] }: PodSpec = {},
): Machine[] {
  return machines.filter(
    ({ labels, taints }) =>
      Object.entries(nodeSelector).every(([label, value]) => labels[label] === value) &&
      taints.every(
        (taint) =>
          taint.effect === 'PreferNoSchedule' || tolerations.some((one) => tolerates(one, taint)),
      ),
  );
}

function tolerates({ key, operator, value = '', effect }: Toleration, taint: Taint): boolean {
  if (effect !== undefined && effect !== taint.effect) return false;
  if (key !== undefined && key !== taint.key) return false;
  return operator === 'Exists' || value === (taint.value ?? '');
}

/** Returns how many of these pods fit the machines together with the runner, if nothing else runs there. */
export function podsThatFit(machines: readonly Machine[], pods: Pods, runner: Pods | null): number {
  const room = machines.map(({ allocatable }) => podsOn(allocatable, pods));
  const all = room.reduce((sum, count) => sum + count, 0);
  if (runner === null) return all;
  // Places the runner where it displaces the fewest other pods.
  const without = machines.flatMap(({ allocatable }, index) =>
    podsOn(allocatable, runner) === 0
      ? []
      : [all - room[index] + podsOn(allocatable, pods, runner)],
  );
  return Math.max(0, ...without);
}

/** Returns how many pods fit a machine, in addition to `other`. */
function podsOn(allocatable: Machine['allocatable'], { requests }: Pods, other?: Pods): number {
  const counts = Object.entries({ ...requests, pods: '1' }).map(([resource, text]) => {
    const each = quantityOf(text) ?? 0;
    const taken = other === undefined ? '0' : { ...other.requests, pods: '1' }[resource];
    const left = (quantityOf(allocatable[resource] ?? '0') ?? 0) - (quantityOf(taken ?? '0') ?? 0);
    return each === 0 ? Number.POSITIVE_INFINITY : Math.floor(left / each + ROUNDING);
  });
  return Math.max(0, Math.min(...counts));
}
