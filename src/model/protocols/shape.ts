import { z } from 'zod';

/** Maximum count of numbers in a message, and of those that a node keeps for itself or for each neighbor. */
const MOST_NUMBERS = 64;

const aggregate = z.enum(['minimum', 'maximum', 'mean'], 'it must be minimum, maximum or mean');
const flag = z.boolean('it must be true or false');
const count = (least: number) => {
  const error = `it must be an integer from ${least} to ${MOST_NUMBERS}`;
  return z.int(error).min(least, error).max(MOST_NUMBERS, error);
};
const method = (parameters: string) =>
  z.custom((value) => typeof value === 'function', `it must be a function (${parameters})`);

/** The shape of a custom protocol: the default export of its file. */
export const protocolShape = z.object(
  {
    summary: z
      .string('it must be a string of one line')
      .regex(/^[^\r\n]+$/, 'it must be a string of one line'),
    speakers: z.enum(
      ['both', 'initiator', 'partner'],
      "it must be 'both', 'initiator' or 'partner'",
    ),
    aggregates: z
      .array(aggregate, 'it must be a list of minimum, maximum and mean')
      .min(1, 'it must have at least one entry'),
    keepsMean: flag.optional(),
    supports: z.object(
      { synchronous: flag, fanOut: flag, interest: flag },
      'it must be an object with synchronous, fanOut and interest',
    ),
    numbers: z.object(
      { message: count(1), node: count(0), neighbor: count(0) },
      'it must be an object with message, node and neighbor',
    ),
    sum: z
      .object(
        {
          held: method('node'),
          sent: method('request').optional(),
          repaired: method('request, reply').optional(),
        },
        'it must be an object with held',
      )
      .optional(),
    begin: method('node').optional(),
    say: method('node, message'),
    hear: method('node, message'),
    isNews: method('node, message'),
  },
  'it must be a protocol: an object with summary, speakers, aggregates, supports, numbers, say, hear and isNews',
);
