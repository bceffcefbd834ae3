import { Composer, type Document, Lexer, type LineCounter, Parser, Schema } from 'yaml';
import { type GossipError, inputError } from '../../../base/errors/index.ts';
import { availableMemory } from '../read-text.ts';

/** Maximum nesting depth. Gossip's resources have a few levels, and other programs' resources have a few dozen. */
const MAX_DEPTH = 100;
/** Memory used per token while a document is parsed, in bytes. */
const BYTES_PER_TOKEN = 250;
/** A quoted scalar is one token, but needs more than the two of a plain one. */
const BYTES_PER_STRING = 650;

/** The only supported directive. Other directives change how scalars are interpreted. */
const KNOWN_DIRECTIVE = /^%YAML\s+1\.2\s*$/;

/**
 * The YAML 1.2 core schema, without extra types such as !!omap. For an !!omap, the `yaml` library compares all keys
 * with each other, which takes quadratic time.
 */
const SCHEMA = new Schema({ schema: 'core', resolveKnownTags: false });

/**
 * Parses a YAML text, and yields each document as soon as it is complete. The work is linear in the size of the text.
 * Parsing stops if a document is nested too deeply, needs too much memory, or is invalid.
 *
 * @throws GossipError `input` with the line and the column of the first problem
 */
export function* parseDocuments(
  file: string,
  text: string,
  lines: LineCounter,
): Generator<Document> {
  const memory = availableMemory();
  const parser = new Parser(lines.addNewLine);
  const composer = new Composer({ schema: SCHEMA, stringKeys: true, uniqueKeys: false });

  const placeAt = (offset: number) => {
    const { line, col } = lines.linePos(offset);
    return { file, line, column: col };
  };
  let firstError: GossipError | null = null;
  const refuse = (offset: number, reason: string) => {
    // Always throw the first error. If this function throws while the `yaml` library parses a scalar, the library
    // catches the error and reports it again as a new error.
    firstError ??= inputError(`this is not YAML: ${reason.slice(0, 200)}`, {
      place: placeAt(offset),
    });
    throw firstError;
  };
  // Stop at the first error. By default, the `yaml` library collects all errors, which is slow for a file that has
  // millions of them.
  Object.assign(composer, {
    onError(source: Source, _code: string, message: string, isWarning = false) {
      if (!isWarning) refuse(offsetOf(source), message);
    },
  });

  lines.addNewLine(0);
  let left = memory;
  for (const word of new Lexer().lex(text)) {
    left -= word[0] === '"' || word[0] === "'" ? BYTES_PER_STRING : BYTES_PER_TOKEN;
    if (left < 0) {
      throw inputError(
        `reading the file needs more than the available ${Math.floor(memory / 2 ** 20)} MiB of memory; write a graph of this size as an edge list`,
        { place: placeAt(parser.offset) },
      );
    }
    for (const token of parser.next(word)) {
      if (token.type === 'error') refuse(token.offset, token.message);
      if (token.type === 'directive' && !KNOWN_DIRECTIVE.test(token.source)) {
        throw inputError(
          `only YAML 1.2 without other directives is supported: remove the line ${token.source.slice(0, 60)}`,
          { place: placeAt(token.offset) },
        );
      }
      yield* composer.next(token);
    }
    if (parser.stack.length > MAX_DEPTH) {
      throw inputError('this is nested too deeply', { place: placeAt(parser.offset) });
    }
  }
  yield* composer.compose(parser.end());
}

/** The position of an error, in the forms that the library reports. */
type Source = number | readonly number[] | { readonly offset: number };

function offsetOf(source: Source): number {
  if (typeof source === 'number') return source;
  return 'offset' in source ? source.offset : source[0];
}
