/** The algorithm of a simulation, and its protocol if the simulation is timed. */
export interface Subject {
  readonly algorithm: string;
  readonly protocol: string | undefined;
}

/**
 * Returns the heading and the cells of a column that says what simulations ran. Timed simulations are named by their
 * protocol, because most of them have the default algorithm.
 */
export function describeSubjects(subjects: readonly Subject[]): { head: string; texts: string[] } {
  const kinds = new Set(subjects.map(({ protocol }) => (protocol ? 'protocol' : 'algorithm')));
  return {
    head: [...kinds].sort().join(' or '),
    texts: subjects.map(({ algorithm, protocol }) => {
      if (!protocol) return algorithm;
      return algorithm === 'default' ? protocol : `${protocol}, ${algorithm}`;
    }),
  };
}
