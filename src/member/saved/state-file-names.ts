/** The names of a node's files. `deno task serve` derives its permissions from them. */

/** As `STATE_FILE`, it asks for no file. */
export const NO_FILE = /^none$/i;

export function nameDefaultFile(node: string): string {
  return `${node}.state`;
}

/** A new text is written there, and then renamed. */
export function nameTemporaryFile(file: string, node: string): string {
  return `${file}.${node}.tmp`;
}
