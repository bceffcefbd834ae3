import { Code, ConnectError } from '@connectrpc/connect';
import type { ConfigureNodeRequest } from '../../base/gen/gossip/v1/node_pb.ts';
import type { IsAbandoned } from '../controller/turns.ts';
import type { OpenedNode } from '../open-node.ts';
import { findProblems } from '../settings.ts';
import { throwAsStatus } from './statuses.ts';

const MAX_RUNNER_ID_LENGTH = 100;
/** Keeps the number of a repetition within the uint32 of `NodeState`. */
const MAX_SKIPPED_RUNS = 2 ** 31;

/** The handler of ConfigureNode. Throws `invalid_argument`, and the errors of `NodeController`. */
export async function configureNode(
  { controller, settings }: OpenedNode,
  request: ConfigureNodeRequest,
  isAbandoned: IsAbandoned,
): Promise<Record<string, never>> {
  const simulation = {
    repetitions: request.repetitions ?? settings.repetitions,
    seed: request.seed === undefined ? settings.seed : Number(request.seed),
    graphHash: request.graphHash ?? settings.graphHash,
    index: request.index ?? settings.index,
  };
  const runnerId = request.runnerId || crypto.randomUUID();
  const { skippedRuns, isUniform, value } = request;
  // Only the simulation is in question, but options are incomplete without these two.
  const problems = [...findProblems({ name: 'a', neighbors: ['b'], ...simulation })];
  if (runnerId.length > MAX_RUNNER_ID_LENGTH)
    problems.push(`runnerId is too long: it must have at most ${MAX_RUNNER_ID_LENGTH} characters`);
  if (skippedRuns > MAX_SKIPPED_RUNS)
    problems.push(`skippedRuns is ${skippedRuns}: it must be at most ${MAX_SKIPPED_RUNS}`);
  if (problems.length > 0) throw new ConnectError(problems[0], Code.InvalidArgument);
  await controller
    .configure({ ...simulation, runnerId, skippedRuns, isUniform, value }, isAbandoned)
    .catch(throwAsStatus);
  return {};
}
