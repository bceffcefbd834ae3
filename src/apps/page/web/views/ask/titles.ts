/** The questions by their names in the URL. They stand apart, since the first view links to them. */
export const TITLES = {
  crash: 'How fast does my cluster notice a crash?',
  broadcast: 'Which broadcast protocol fits my network?',
} as const;
