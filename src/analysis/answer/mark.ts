const TEXT = 'Written by Gossip, which may replace this file as long as it has this line.';

/** The first line of a file for a paper, by which a later command recognizes it. */
export const MARK_LINES = { latex: `% ${TEXT}\n`, markdown: `<!-- ${TEXT} -->\n\n` } as const;
