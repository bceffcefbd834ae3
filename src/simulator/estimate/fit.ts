import { type Message, msg, setting } from '../../base/errors/index.ts';
import { parseQuantity } from '../../base/schema/index.ts';
import { formatCount } from '../../base/text/index.ts';
import { MAX_LIVE_HOSTS } from '../model/time/settings.ts';
import { podNoun } from '../requests/deployment.ts';
import type { DeploymentSpec } from '../requests/index.ts';
import { bytesText, coresText } from './format.ts';
import type { KubernetesNeeds, Pods } from './kubernetes-needs.ts';

/** The available capacity. A missing field means no limit. */
export interface Limits {
  /** Maximum number of concurrent hosts or workers of a simulation. */
  readonly hosts?: number;
  /** Maximum number of pods, including the runner. */
  readonly pods?: number;
  /** Number of machines, which affects only the estimated time. Default: one per 110 pods. */
  readonly machines?: number;
  /** Available cores. */
  readonly cpu?: number;
  /** Available memory, in bytes. */
  readonly memory?: number;
  /** The heap limit for one thread's JavaScript objects, in bytes. */
  readonly heap?: number;
  /** The size of V8's old space (the part of the heap for long-lived objects), in bytes. */
  readonly oldSpace?: number;
  /** All machines of the cluster, if they are known. */
  readonly cluster?: readonly Machine[];
  /** The namespace's ResourceQuotas. Scoped quotas are ignored, because they may not apply to the simulation's pods. */
  readonly quotas?: readonly Quota[];
}

/** A ResourceQuota. */
export interface Quota {
  readonly name: string;
  /** The quota's limits by resource name (its `spec.hard` field). */
  readonly hard: Readonly<Record<string, string>>;
  /** Whether the quota has `scopes` or a `scopeSelector`. */
  readonly scoped?: boolean;
}

/** Maximum size of the data of a Secret, in bytes. */
const MAX_SECRET_BYTES = 2 ** 20;
/** Maximum number of pods of an indexed Job. */
const MAX_PODS_PER_JOB = 100_000;

/** Returns a message, as a sentence without a final period, for each cluster limit that the simulation exceeds. */
export function findLimitViolations(
  cluster: KubernetesNeeds,
  limits: Limits,
  isLive: boolean,
  deployment: DeploymentSpec,
): Message[] {
  const { hosts, pods, cpu, memory, quotas = [] } = limits;
  const bounds: Bound[] = [
    { resource: 'holders', most: hosts, says: 'at most', allowed: 'are allowed' },
    { resource: 'holders', most: MAX_PODS_PER_JOB, says: 'a Kubernetes Job has at most' },
    { resource: 'secret', most: MAX_SECRET_BYTES, says: 'a Secret holds' },
    { resource: 'pods', most: pods, says: 'the limit is' },
    { resource: 'requests.cpu', most: cpu, says: 'the limit is' },
    { resource: 'requests.memory', most: memory, says: 'the limit is' },
  ];
  if (isLive)
    bounds.push({ resource: 'holders', most: MAX_LIVE_HOSTS, says: 'a live run has at most' });
  for (const { name, hard, scoped = false } of quotas) {
    if (scoped) continue;
    for (const [resource, text] of Object.entries(hard)) {
      const max = parseQuantity(text) ?? undefined;
      const allowed = resource === 'pods' ? '' : `(${resource})`;
      bounds.push({ resource, most: max, says: `the ResourceQuota ${name} allows`, allowed });
    }
  }
  return bounds.flatMap((bound) =>
    checkBound(computeNeed(cluster, deployment, bound.resource), bound),
  );
}

/** The limit on a resource, and the wording that describes the limit in a message. */
interface Bound {
  readonly resource: string;
  readonly most: number | undefined;
  readonly says: string;
  readonly allowed?: string;
}

/** The required amount of a resource, and the wording that describes the amount in a message. */
interface Need {
  readonly amount: number;
  readonly text: (amount: number) => string;
  readonly verb: string;
  /** Suggests a change that reduces the need to at most the given amount. */
  readonly instead?: (max: number) => Message;
}

function checkBound(need: Need | null, { most, says, allowed = '' }: Bound): Message[] {
  if (need === null || most === undefined || need.amount <= most) return [];
  const { amount, text, verb, instead } = need;
  const better = instead === undefined ? '' : msg`: ${instead(most)}`;
  return [
    msg`it ${verb} ${text(amount)}, but ${`${says} ${text(most)} ${allowed}`.trim()}${better}`,
  ];
}

/**
 * Returns how much of a resource the simulation needs. `resource` is a ResourceQuota resource name, or one of the
 * internal names `holders` and `secret`. Returns null for any other resource.
 */
function computeNeed(
  cluster: KubernetesNeeds,
  deployment: DeploymentSpec,
  resource: string,
): Need | null {
  const { holders, runner, nodes, pods, requests, limits, objects, secretBytes } = cluster;
  const others = runner === null ? 0 : 1;
  const suggestFewerPods = (maxPods: number) => {
    if (maxPods - others < 1) return 'it cannot run there';
    if (runner === null) return msg`set ${setting({ parallelism: maxPods })} or less`;
    return msg`set ${setting({ nodesPerHost: Math.ceil(nodes / (maxPods - others)) })} or more`;
  };
  const counted = (amount: number, noun: string, instead?: Need['instead']): Need => ({
    amount,
    verb: 'needs',
    instead,
    text: (count) => formatCount(count, noun),
  });
  const quantityNeed = (amount: number | null, text: Need['text'], verb: string): Need | null =>
    amount === null ? null : { amount, text, verb };
  switch (resource) {
    case 'holders':
      return counted(holders.count, podNoun(deployment), (maxHolders) =>
        suggestFewerPods(maxHolders + others),
      );
    case 'pods':
      return counted(pods, 'pod', suggestFewerPods);
    case 'count/pods':
      return counted(objects.Pod, 'pod', suggestFewerPods);
    case 'secret':
      return {
        amount: secretBytes,
        text: bytesText,
        verb: 'lists its graphs in a Secret of',
        instead: () => 'split it into several Simulations',
      };
    case 'cpu':
    case 'requests.cpu':
      return quantityNeed(requests.cpu, coresText, 'requests');
    case 'limits.cpu':
      return quantityNeed(limits.cpu, coresText, 'may use');
    case 'memory':
    case 'requests.memory':
      return quantityNeed(requests.memory, memoryText, 'requests');
    case 'limits.memory':
      return quantityNeed(limits.memory, memoryText, 'may use');
    case 'services':
    case 'count/services':
      return counted(objects.Service, 'Service');
    case 'secrets':
    case 'count/secrets':
      return counted(objects.Secret, 'Secret');
    case 'count/jobs.batch':
      return counted(objects.Job, 'Job');
    default:
      return null;
  }
}

function memoryText(bytes: number): string {
  return `${bytesText(bytes)} of memory`;
}

/** A machine of a cluster, as its scheduler sees it. */
export interface Machine {
  readonly labels: Readonly<Record<string, string>>;
  /**
   * The machine's taints, which repel pods that do not tolerate them. A machine that is not ready or is cordoned also
   * has a taint.
   */
  readonly taints: readonly Taint[];
  /** The total that all pods on the machine may request, by resource (`pods`, `cpu`, `memory`, …). */
  readonly allocatable: Readonly<Record<string, string>>;
}

interface Taint {
  readonly key: string;
  readonly value?: string;
  readonly effect: string;
}

type PodSpec = NonNullable<DeploymentSpec['pod']>;
type Toleration = NonNullable<PodSpec['tolerations']>[number];

/** Added to a quotient before rounding it down, in case floating-point error has left it just below a whole number. */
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
          taint.effect === 'PreferNoSchedule' ||
          tolerations.some((toleration) => tolerates(toleration, taint)),
      ),
  );
}

function tolerates({ key, operator, value = '', effect }: Toleration, taint: Taint): boolean {
  if (effect !== undefined && effect !== taint.effect) return false;
  if (key !== undefined && key !== taint.key) return false;
  return operator === 'Exists' || value === (taint.value ?? '');
}

/** Returns how many of these pods fit on the machines alongside the runner, assuming that nothing else runs there. */
export function podsThatFit(machines: readonly Machine[], pods: Pods, runner: Pods | null): number {
  const room = machines.map(({ allocatable }) => podsOn(allocatable, pods));
  const all = room.reduce((sum, count) => sum + count, 0);
  if (runner === null) return all;
  // Try the runner on each machine that has room for it, and keep the placement that leaves room for the most other
  // pods.
  const without = machines.flatMap(({ allocatable }, index) =>
    podsOn(allocatable, runner) === 0
      ? []
      : [all - room[index] + podsOn(allocatable, pods, runner)],
  );
  return Math.max(0, ...without);
}

/** Returns how many of these pods fit on a machine that also runs one `other` pod. */
function podsOn(allocatable: Machine['allocatable'], { requests }: Pods, other?: Pods): number {
  const counts = Object.entries({ ...requests, pods: '1' }).map(([resource, text]) => {
    const each = parseQuantity(text) ?? 0;
    const taken = other === undefined ? '0' : { ...other.requests, pods: '1' }[resource];
    const left =
      (parseQuantity(allocatable[resource] ?? '0') ?? 0) - (parseQuantity(taken ?? '0') ?? 0);
    return each === 0 ? Number.POSITIVE_INFINITY : Math.floor(left / each + ROUNDING);
  });
  return Math.max(0, Math.min(...counts));
}
