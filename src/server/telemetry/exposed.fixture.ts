/** Returns the metrics in a scrape by name, with the labels of their samples. */
export function exposed(scrape: string): Map<string, Set<string>> {
  const found = new Map<string, Set<string>>();
  for (const [, name] of scrape.matchAll(/^# TYPE (\w+) /gm)) {
    const labels = new Set<string>();
    const samples = new RegExp(`^${name}(?:_bucket)?\\{(.*)\\} `, 'gm');
    for (const [, pairs] of scrape.matchAll(samples))
      for (const [, label] of pairs.matchAll(/(\w+)="/g)) labels.add(label);
    found.set(name, labels);
  }
  return found;
}

/**
 * Returns the documented metrics of a program by name, with their labels, from docs/operate/kubernetes/operate.md. Programs are operator,
 * page, runner, host and node service.
 */
export function documented(markdown: string, program: string): Map<string, Set<string>> {
  const found = new Map<string, Set<string>>();
  for (const [, who, name, labels] of markdown.matchAll(
    /^\| ([\w ]+) \| `(gossip_\w+)` \| ((?:`\w+`(?:, )?)*) ?\|/gm,
  ))
    if (who === program) found.set(name, new Set(labels.match(/\w+/g)));
  return found;
}
