import { ConnectError } from '@connectrpc/connect';
import { type Problem, ProblemSchema } from '../../../../../base/gen/gossip/v1/simulation_pb.ts';
import { PARAMETER_FIELDS } from '../../../../../strategies/parameter-fields.ts';
import { errorText } from '../../calls/use-request.ts';
import { FORM_FILE, splitList } from './form.ts';

/** A problem to show beside a form field. */
interface FieldProblem {
  /** `graph`, `name`, `algorithm`, a field of the Simulation spec, or `parameter.<name>`. */
  readonly field: string;
  readonly text: string;
}

/** A problem of a request, as the server reports it. */
export type ServerProblem = Omit<Problem, '$typeName' | '$unknown'>;

/** Returns the problems in an error's details, or the error's message if it has no details. */
export function extractServerProblems(error: unknown): ServerProblem[] {
  const details = error instanceof ConnectError ? error.findDetails(ProblemSchema) : [];
  return details.length > 0 ? details : [{ file: '', line: 0, field: '', text: errorText(error) }];
}

/** Returns whether a problem is in what the form itself sends, and not in a file of the user. */
function isInForm({ file }: Pick<ServerProblem, 'file'>): boolean {
  return file === FORM_FILE || file === 'settings';
}

/** Returns the form field that a problem belongs to, or null if there is none. */
export function findFormField({
  file,
  field,
}: Pick<ServerProblem, 'file' | 'field'>): string | null {
  if (file !== '' && !isInForm({ file })) return null;
  // Drop the array index, so that a problem in "spec.factor[0]" is attributed to the field spec.factor.
  const [path] = field.split('[');
  if (path.startsWith('spec.graphSelector')) return 'graph';
  if (path === 'metadata.name') return 'name';
  const [, specField, parameter] = /^spec\.(\w+)(?:\.(.+))?$/s.exec(path) ?? [];
  if (specField === undefined) return null;
  if (specField === 'parameters') return parameter === undefined ? null : `parameter.${parameter}`;
  if (PARAMETER_FIELDS.includes(specField)) return `parameter.${specField}`;
  return parameter === undefined ? specField : `${specField}.${parameter}`;
}

/**
 * Splits problems into two lists. `beside` holds the first problem of each form field, to be shown next to that field.
 * `others` holds the problems that belong to no field of the form.
 *
 * @param fields the text of each field that the form shows
 */
export function partitionProblems(
  problems: readonly ServerProblem[],
  fields: Readonly<Record<string, string>>,
): { readonly beside: FieldProblem[]; readonly others: ServerProblem[] } {
  const beside: FieldProblem[] = [];
  const others: ServerProblem[] = [];
  for (const problem of problems) {
    const { file, line } = problem;
    const path = findFormField(problem);
    const table = ['latency', 'nodeTable'].find((name) => splitList(fields[name]).includes(file));
    // A problem with a whole fault goes to the first of its fields that is filled in.
    const field =
      table ??
      Object.keys(fields).find(
        (name) => name === path || (name.startsWith(`${path}.`) && fields[name]),
      );
    const text = table && line > 0 ? `${file}, line ${line}: ${problem.text}` : problem.text;
    if (field === undefined)
      others.push(isInForm(problem) ? { ...problem, file: '', line: 0, field: '' } : problem);
    else if (!beside.some((other) => other.field === field)) beside.push({ field, text });
  }
  return { beside, others };
}
