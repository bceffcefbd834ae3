/** Prints violations, and writes their diagram. `gossip fuzz` and `gossip run --check` share this. */
import { GossipError, withPlace } from '../../../base/errors/index.ts';
import { formatCount } from '../../../base/text/index.ts';
import { MAX_VIOLATIONS } from '../../../simulator/checks/check-run.ts';
import type { Violation } from '../../../simulator/checks/properties.ts';
import { toOutput } from '../output/kinds.ts';
import { writeOutputs } from '../output/write-outputs.ts';
import { notice } from '../terminal/print.ts';

const MAX_LISTED = 5;

/** Returns the lines that list violations, followed by the explanation of the first, if there is one. */
export function formatViolations(
  violations: readonly Violation[],
  explanation: readonly string[] | null,
): string[] {
  const more = violations.length - MAX_LISTED;
  const listed = violations.slice(0, MAX_LISTED).flatMap(({ text }) => text.split('\n'));
  if (more > 0)
    listed.push(
      `and ${violations.length === MAX_VIOLATIONS ? 'at least ' : ''}${formatCount(more, 'more violation')}`,
    );
  const indent = (line: string) => `  ${line}`;
  if (explanation === null) return listed.map(indent);
  return [
    ...listed.map(indent),
    '',
    violations.length > 1 ? 'What led to the first:' : 'What led to it:',
    ...explanation.map(indent),
  ];
}

/** Writes a diagram. A file that cannot be written gets a notice, because the violation matters more than its picture. */
export async function writeDiagram(svg: string, file = 'violation.svg'): Promise<void> {
  try {
    await writeOutputs([{ ...toOutput('diagram', file), content: svg }]);
    console.error(`Diagram: ${file}`);
  } catch (error) {
    if (!(error instanceof GossipError)) throw error;
    notice(withPlace(error));
  }
}
