/** Fits the first conclusions of an answer into its headline. */

/** The room in a headline, which has at most two sentences. Words are counted between spaces, so "95 %" is two. */
const MAX_HEADLINE_WORDS = 45;

/** A conclusion that may go into the headline. */
interface Sentence {
  /** Its sentence, and then shorter ones. Each is true without the others. */
  readonly wordings: readonly string[];
  /** Whether the conclusion before it should rather be shortened than stand alone. */
  readonly isEssential: boolean;
}

/** Counts the words of sentences. */
export function countWords(sentences: readonly string[]): number {
  return sentences.join(' ').split(/\s+/).length;
}

/**
 * Returns the index of a wording for each sentence of the headline that fits and loses least. Only names with many words
 * can make the shortest one too long.
 */
export function fitHeadline([first, second]: readonly Sentence[]): number[] {
  if (first === undefined) return [];
  const fits = (...wordings: Wording[]) =>
    countWords(wordings.map(({ text }) => text)) <= MAX_HEADLINE_WORDS;
  const openings = rateWordings(first);
  const alone = openings.find((wording) => fits(wording)) ?? openings.at(-1)!;
  const closings = second ? rateWordings(second) : [];
  const [best = [alone]] = (second?.isEssential ? openings : [alone])
    .flatMap((opening) =>
      closings.filter((closing) => fits(opening, closing)).map((closing) => [opening, closing]),
    )
    .sort(([a, b], [c, d]) => a.loss + b.loss - c.loss - d.loss);
  return best.map(({ index }) => index);
}

interface Wording {
  readonly index: number;
  readonly text: string;
  readonly loss: number;
}

/** The loss is the factor by which a wording is shorter, so that two small cuts are preferred to a large one. */
function rateWordings({ wordings }: Sentence): Wording[] {
  const lengths = wordings.map((text) => countWords([text]));
  return wordings.flatMap((text, at) => {
    const isShorter = lengths.slice(0, at).every((length) => length > lengths[at]);
    return isShorter ? { index: at, text, loss: lengths[0] / lengths[at] } : [];
  });
}
