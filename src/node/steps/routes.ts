import type { ConnectRouter } from '@connectrpc/connect';
import { Gossip } from '../../base/gen/gossip/gossip_pb.ts';
import { NodeService, StepService } from '../../base/gen/gossip/v1/node_pb.ts';
import { createGates } from '../access/gates.ts';
import type { Audience } from '../access/roles.ts';
import type { OpenedNode } from '../open-node.ts';
import { createSavingOptions } from '../saved/interceptors.ts';
import { configureNode } from './configure.ts';
import { implementStepService, STEP_METHODS, takeStep } from './steps.ts';

/** Registers the methods that a runner calls. Most nodes get no others, and so never load those. */
export function routeSteps(
  router: ConnectRouter,
  opened: OpenedNode,
  stop: () => void,
  audience: Audience,
): void {
  const { requestGate, admitOwner } = createGates(opened.settings, audience);
  const options = { requestGate, ...createSavingOptions(opened).reading };
  for (const [method, step] of STEP_METHODS)
    router.rpc(method, (_, { signal }) => takeStep(opened, step, () => signal.aborted), options);
  // The interceptor would not save the state between the steps of a stream.
  if (!opened.controller.hasStorage)
    router.service(StepService, implementStepService(opened), options);
  router.rpc(
    NodeService.method.configureNode,
    (request, { signal }) => configureNode(opened, request, () => signal.aborted),
    options,
  );
  function stopApplication(): object {
    stop();
    return {};
  }
  // A node with a period has no run to repeat, so its stop lasts.
  const stopGate = opened.settings.period === undefined ? requestGate : admitOwner;
  router.rpc(Gossip.method.stopApplication, stopApplication, { ...options, requestGate: stopGate });
}
