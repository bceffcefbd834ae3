/** The prefix of labels for Kueue, such as a Job's queue and priority. */
const PREFIX = 'kueue.x-k8s.io/';
const QUEUE = `${PREFIX}queue-name`;

type Labels = Readonly<Record<string, string>>;

/** Returns the labels for Kueue among an object's labels. */
export function kueueLabels(labels: Labels = {}): Labels {
  return Object.fromEntries(Object.entries(labels).filter(([name]) => name.startsWith(PREFIX)));
}

/** Returns the name of the LocalQueue in an object's labels, or null if there is none. */
export function queueOf(labels: Labels = {}): string | null {
  return labels[QUEUE] || null;
}
