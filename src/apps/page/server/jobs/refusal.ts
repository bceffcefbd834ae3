import { Code, ConnectError } from '@connectrpc/connect';
import { ProblemSchema } from '../../../../base/gen/gossip/v1/simulation_pb.ts';
import type { Problem } from './problems.ts';

/** Creates the error of a request with these problems. */
export function refusal(problems: readonly Problem[], code = Code.InvalidArgument): ConnectError {
  const details = problems.map((value) => ({ desc: ProblemSchema, value }));
  return new ConnectError(problems.map(asText).join('\n'), code, undefined, details);
}

function asText({ file, line, field, text }: Problem): string {
  const place = line === 0 ? file : `${file}, line ${line}`;
  return [place, field, text].filter((part) => part !== '').join(': ');
}
