import { ConnectError } from '@connectrpc/connect';
import { type Problem, ProblemSchema } from '../../../../../base/gen/gossip/v1/simulation_pb.ts';
import { errorText } from '../../calls/use-request.ts';
import { type FieldProblem, FORM_FILE } from './resources.ts';

/** A problem that the server found. */
export type ServerProblem = Omit<Problem, '$typeName' | '$unknown'>;

/** Returns the problems in an error's details, or the error's message if it has no details. */
export function extractServerProblems(error: unknown): ServerProblem[] {
  const details = error instanceof ConnectError ? error.findDetails(ProblemSchema) : [];
  return details.length > 0 ? details : [{ file: '', line: 0, field: '', text: errorText(error) }];
}

/** Returns the form field that a problem belongs to, or null if there is none. */
export function findFormField({
  file,
  field,
}: Pick<ServerProblem, 'file' | 'field'>): string | null {
  if (file !== FORM_FILE) return null;
  // Drop the array index, so that a problem in "spec.factor[0]" is attributed to the field spec.factor.
  const [path] = field.split('[');
  if (path.startsWith('spec.graphSelector')) return 'graph';
  if (path === 'metadata.name') return 'name';
  const [, specField, parameter] = /^spec\.(\w+)(?:\.(.+))?$/s.exec(path) ?? [];
  if (specField === undefined) return null;
  if (specField === 'parameters') return parameter === undefined ? null : `parameter.${parameter}`;
  const isParameter = ['factor', 'priorPartnerFactor', 'weightingParamA', 'favor'].includes(
    specField,
  );
  if (isParameter) return `parameter.${specField}`;
  return parameter === undefined ? specField : `${specField}.${parameter}`;
}

/**
 * Splits problems into two lists. `beside` holds the first problem of each form field, to be shown next to that field.
 * `others` holds the problems that belong to no field of the form.
 */
export function partitionProblems(
  problems: readonly ServerProblem[],
  fields: readonly string[],
): { readonly beside: FieldProblem[]; readonly others: ServerProblem[] } {
  const beside: FieldProblem[] = [];
  const others: ServerProblem[] = [];
  for (const problem of problems) {
    const field = findFormField(problem);
    if (field === null || !fields.includes(field)) others.push(problem);
    else if (!beside.some((other) => other.field === field))
      beside.push({ field, text: problem.text });
  }
  return { beside, others };
}
