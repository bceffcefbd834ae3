import { useMemo } from 'preact/hooks';
import { spellFlag } from '../../../../../../simulator/model/notation/to-flags.ts';
import type { RequestFile } from '../check.ts';
import { takesReading } from '../contents.ts';
import { CollapsibleSection, SchemaField } from '../field.tsx';
import type { Form } from '../form.ts';
import type { ServerProblem } from '../problems.ts';
import { parseSchemaProperties } from '../schema.ts';
import type { OpenedFile } from '../use-contents.ts';

type Texts = Readonly<Record<string, string>>;

/** The options for parsing the selected graph's file. */
export interface FileReading {
  /** The name of the file. Undefined if the graph does not come from a plain graph file. */
  readonly file?: string;
  /** The options by field name, as the user typed them. */
  readonly texts: Texts;
  /** The parsing options, formatted as command-line flags. */
  readonly flags: string;
  /** The graph's file with its parsing options. Other opened files are omitted, since they may need other options. */
  readonly files: readonly RequestFile[];
}

const NONE: Texts = {};

/** Returns the selected graph's file with the form's options for parsing it. */
export function useReading({ graph, reading }: Form, opened: readonly OpenedFile[]): FileReading {
  const given = opened.find(
    ({ contents }) => graph?.kind === 'file' && contents.graphs.includes(graph.name),
  );
  const file = given && takesReading(given.name, given.contents) ? given.name : undefined;
  const texts = (file && reading) || NONE;
  return useMemo(() => {
    const filled = Object.entries(texts).filter(([, text]) => text !== '');
    const typed = filled.map(([field, text]) => [
      field,
      BOOLEAN_FIELDS.includes(field) ? text === 'true' : text,
    ]);
    return {
      file,
      texts,
      flags: spellFlag(Object.fromEntries(typed)),
      files: given
        ? [{ name: given.name, content: given.content, reading: Object.fromEntries(filled) }]
        : [],
    };
  }, [given, texts]);
}

const BOOLEAN_FIELDS = ['header', 'comments'];

/** The inputs for a graph file's parsing options. The section expands automatically if the server rejects the file. */
export function ReadingFields({
  reading: { file, texts, flags },
  schema,
  problems,
  onChange,
}: {
  reading: FileReading;
  /** The JSON schema of the parsing options. */
  schema: string;
  problems: readonly ServerProblem[];
  onChange: (texts: Texts) => void;
}) {
  if (file === undefined) return null;
  const fileProblems = problems.filter((problem) => problem.file === file);
  return (
    <CollapsibleSection
      title="How to read the file"
      says={flags || 'detected automatically'}
      isOpen={fileProblems.length > 0}
    >
      <div class="fields">
        {Object.entries(parseSchemaProperties(schema)).map(([field, fieldSchema]) => (
          <SchemaField
            key={field}
            name={field}
            schema={fieldSchema}
            value={texts[field] ?? ''}
            problem={fileProblems.find((problem) => problem.field === field)?.text}
            onInput={(text) => onChange({ ...texts, [field]: text })}
          />
        ))}
      </div>
    </CollapsibleSection>
  );
}
