/** Verifies a protocol's promise (`immutableMessages`) that it never changes a message that it has sent. */
import { isDeepStrictEqual } from 'node:util';
import { isObject } from '../../base/schema/record.ts';
import { copyMessage } from '../model/time/copy-message.ts';

/** How to fix a protocol that breaks the promise. */
export const IMMUTABLE_FIX =
  'with immutableMessages, nodes share a message once it is sent, so send or change a copy, or remove that field';

/** The number of typed arrays to watch in one run. Each is kept twice until the run ends. */
const MAX_WATCHED = 5000;

/** Watches the messages of one run. */
export interface MessageGuard {
  /** Freezes a message, so that a later change throws at its line. Throws if the message is not plain data. */
  add(message: unknown): void;
  /** Returns whether a typed array has changed since it was added. Typed arrays cannot be frozen. */
  hasChanged(): boolean;
}

/** Creates the guard for a run. */
export function createMessageGuard(): MessageGuard {
  const watched: (readonly [sent: ArrayBufferView, copy: unknown])[] = [];

  function freeze(value: unknown): void {
    if (ArrayBuffer.isView(value)) {
      if (watched.length < MAX_WATCHED) watched.push([value, copyMessage(value)]);
    } else if (isObject(value)) Object.values(Object.freeze(value)).forEach(freeze);
  }

  return {
    add(message) {
      // The engine does not copy such messages, so nothing else checks their content.
      copyMessage(message);
      freeze(message);
    },
    hasChanged: () => watched.some(([sent, copy]) => !isDeepStrictEqual(sent, copy)),
  };
}

/** Returns whether an error is what V8 throws for a change to a frozen object. */
export function isWriteToFrozen(error: unknown): boolean {
  return (
    error instanceof TypeError &&
    /read only property|is not extensible|^Cannot (delete|redefine) property/.test(error.message)
  );
}
