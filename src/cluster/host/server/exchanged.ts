import type { Message } from '../../../model/index.ts';
import { type ExchangeReply, refused, type TransportError } from '../../transport/index.ts';

/** Returns a message of a node as the numbers and flags that hosts send each other. */
export function exchangedOf({ numbers, flags }: Message): ExchangeReply {
  const [value = 0, ...further] = numbers;
  return { value, ...(further.length > 0 && { further }), ...(flags !== 0 && { flags }) };
}

/** Fills `message` with received numbers and flags. Returns an error if it has another length. */
export function readInto(
  message: Message,
  { value, further = [], flags = 0 }: ExchangeReply,
): Message | TransportError {
  if (1 + further.length !== message.numbers.length) {
    return refused(
      'unspecified',
      `an exchange of this simulation has ${message.numbers.length} numbers, not ${1 + further.length}`,
    );
  }
  message.flags = flags;
  message.numbers.set(further, 1);
  message.numbers[0] = value;
  return message;
}
