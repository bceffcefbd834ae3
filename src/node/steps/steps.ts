/** The steps of a run. Each has one handler, whether it arrives as a unary call or on the stream of StepService. */
import type { DescMethodUnary, MessageInitShape } from '@bufbuild/protobuf';
import { Code, ConnectError, type ServiceImpl } from '@connectrpc/connect';
import { Gossip } from '../../base/gen/gossip/gossip_pb.ts';
import {
  NodeService,
  type NodeStateSchema,
  Step,
  type StepService,
  type TakeStepsResponseSchema,
} from '../../base/gen/gossip/v1/node_pb.ts';
import { PROTOCOL } from '../../server/protocol.ts';
import type { IsAbandoned } from '../controller/turns.ts';
import type { OpenedNode } from '../open-node.ts';
import { COUNT_MODULUS } from '../state.ts';
import { throwAsStatus } from './statuses.ts';

/** The unary method of each step. All have an empty request. */
export const STEP_METHODS: ReadonlyMap<DescMethodUnary, Step> = new Map<DescMethodUnary, Step>([
  [Gossip.method.reset, Step.RESET],
  [Gossip.method.gossip, Step.GOSSIP],
  [Gossip.method.currentValue, Step.CURRENT_VALUE],
  [NodeService.method.inspectNode, Step.INSPECT_NODE],
]);

/** The number of values of its history that a node shows when it is inspected. */
const MAX_SHOWN_VALUES = 100;

/** Takes a step, and returns its response, which has the fields of the unary one. Throws ConnectError. */
export async function takeStep(
  opened: OpenedNode,
  step: Step,
  isAbandoned: IsAbandoned,
): Promise<MessageInitShape<typeof TakeStepsResponseSchema>> {
  const { controller } = opened;
  switch (step) {
    case Step.UNSPECIFIED:
      return {};
    case Step.RESET:
      await controller.reset(isAbandoned).catch(throwAsStatus);
      return {};
    case Step.GOSSIP: {
      const reply = await controller.gossip(isAbandoned).catch(throwAsStatus);
      if (reply === null) return {};
      return {
        exchange: {
          partner: reply.name,
          partnerValue: reply.value,
          value: controller.node.value(),
        },
      };
    }
    case Step.CURRENT_VALUE:
      return { value: controller.node.value() };
    case Step.INSPECT_NODE:
      return { node: inspectNode(opened) };
    default:
      throw new ConnectError(`there is no step ${step}: see gossip.v1.Step`, Code.InvalidArgument);
  }
}

/** Takes a step of the stream, whose response also announces the next partner. */
async function takeStreamedStep(
  opened: OpenedNode,
  step: Step,
  isAbandoned: IsAbandoned,
): ReturnType<typeof takeStep> {
  const response = await takeStep(opened, step, isAbandoned);
  return { ...response, nextPartner: opened.controller.node.nextPartner() ?? '' };
}

export function implementStepService(opened: OpenedNode): ServiceImpl<typeof StepService> {
  return {
    async *takeSteps(requests, { signal }) {
      const { stopping } = opened.controller;
      // An idle stream would delay the node's exit.
      for await (const { step } of untilAborted(requests, stopping))
        yield await takeStreamedStep(opened, step, () => signal.aborted);
      if (stopping.aborted) throw new ConnectError('the node is stopping', Code.Unavailable);
    },
  };
}

async function* untilAborted<T>(items: AsyncIterable<T>, signal: AbortSignal): AsyncGenerator<T> {
  const iterator = items[Symbol.asyncIterator]();
  // Promise.race with one promise for the signal would keep every item in memory.
  let next: PromiseWithResolvers<IteratorResult<T>>;
  const abort = (): void => next.resolve({ done: true, value: undefined });
  signal.addEventListener('abort', abort);
  try {
    while (!signal.aborted) {
      next = Promise.withResolvers();
      iterator.next().then(next.resolve, next.reject);
      const { done, value } = await next.promise;
      if (done) return;
      yield value;
    }
  } finally {
    signal.removeEventListener('abort', abort);
  }
}

function inspectNode({
  controller,
  settings,
  executions,
  settingsHash,
  learningHash,
}: OpenedNode): MessageInitShape<typeof NodeStateSchema> {
  const { node, failures } = controller;
  const { name, algorithm, seed } = settings;
  const weights = node.weights();
  const pick = node.lastPick();
  return {
    name,
    algorithm,
    executions: executions.map((parameters) => JSON.stringify(parameters)),
    ...node.position(),
    value: node.value(),
    participations: node.participations() % COUNT_MODULUS,
    history: node.history(MAX_SHOWN_VALUES),
    neighbors: node.neighbors().map((neighbor, slot) => ({
      name: neighbor,
      weight: weights[slot],
      strategyWeight: weights.ofStrategy?.[slot],
      answeredAtMs: controller.answeredAt?.(neighbor),
      problem: failures.get(neighbor)?.reason,
      failedAtMs: failures.get(neighbor)?.at,
    })),
    problem: controller.problem(),
    strategyProblem: node.failure(),
    startedAtMs: controller.startedAt,
    seed: seed === undefined ? undefined : BigInt(seed),
    runnerId: node.runnerId(),
    settingsHash,
    protocol: PROTOCOL,
    turns: node.turns() % COUNT_MODULUS,
    lastPartner: controller.lastPartner(),
    lastPick: pick && { ...pick, weights: [...(pick.weights.ofStrategy ?? pick.weights)] },
    numericId: settings.numbers?.[0],
    learningHash,
    clock: controller.inspectClock?.(),
  };
}
