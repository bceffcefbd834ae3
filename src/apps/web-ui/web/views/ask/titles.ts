/**
 * The titles of the questions, keyed by their names in the URL. They are in a separate module so that the initial view
 * can link to the questions without loading their code.
 */
export const TITLES = {
  crash: 'How fast does my cluster notice a crash?',
  broadcast: 'Which broadcast protocol fits my network?',
} as const;
