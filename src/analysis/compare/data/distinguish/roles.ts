/** Looks up the declared role of each column in which samples can differ. */
import { FAULT_COLUMNS } from '../../../../simulator/model/faults/fault-list.ts';
import { type Role, settingsWhere } from '../../../../simulator/model/settings.ts';
import { COMPARED_INPUTS, NETWORK_INPUTS } from '../inputs.ts';
import { columnName } from '../parse-statistic.ts';
import type { Variable } from '../variables.ts';

/** The fields of a variable that say how comparisons treat it. */
export type VariableRole = Pick<Variable, 'role' | 'fault' | 'isReplicate'>;

/** The columns of the faults, or their prefixes. */
export const FAULT_FIELDS = ['loss', ...FAULT_COLUMNS, 'fault_schedule'];

const CHOICE: VariableRole = { role: 'compared' };
const CONDITION: VariableRole = { role: 'condition' };
/** The role of what only tells repeated simulations apart. In JSON, it is a condition, because nobody chooses it. */
export const REPLICATE: VariableRole = { role: 'condition', isReplicate: true };

const BY_ROLE: Record<Role, VariableRole> = {
  parameter: CHOICE,
  compared: CHOICE,
  tuning: CHOICE,
  condition: CONDITION,
  setup: CONDITION,
  replicate: REPLICATE,
  output: REPLICATE,
};

/** The role of each column, and of the columns that continue its name with a field or a unit. */
const DECLARED = new Map<string, VariableRole>([
  ...settingsWhere(() => true).map(
    ([name, { column, role }]) => [column ?? columnName(name), BY_ROLE[role]] as const,
  ),
  ...[...FAULT_FIELDS, 'shared_fault_schedule'].map((name) => [name, { role: 'fault' }] as const),
  ['rules', CONDITION],
]);

/**
 * Returns the role of a column of `Sample.settings`.
 *
 * @throws Error if no setting or input declares the column. A guess could make an answer recommend a value of
 * something that nobody can choose.
 */
export function roleOfColumn(column: string): VariableRole {
  if (NETWORK_INPUTS.test(column)) return CONDITION;
  if (COMPARED_INPUTS.test(column)) return CHOICE;
  for (let end = column.length; end > 0; end = column.lastIndexOf('_', end - 1)) {
    const role = DECLARED.get(column.slice(0, end));
    if (role !== undefined) return role;
  }
  throw new Error(`the column ${column} has no declared role`);
}
