import { globSync, readFileSync, writeFileSync } from 'node:fs';
import { SourceMapConsumer, SourceMapGenerator } from 'source-map-js';

/**
 * Reduces the source maps in a folder to what a stack trace needs: the file and the line of Gossip's own code. Complete
 * maps would be larger than the code.
 */
export function reduceSourceMaps(folder: string): void {
  for (const file of globSync(`${folder}/**/*.js.map`)) {
    const reduced = new SourceMapGenerator({ skipValidation: true });
    let previous = '';
    new SourceMapConsumer(JSON.parse(readFileSync(file, 'utf8'))).eachMapping((mapping) => {
      const [, path] = /^(?:\.\.\/)+(src\/.*)/.exec(mapping.source ?? '') ?? [];
      const line = mapping.originalLine ?? 0;
      const place = path ? `${path}:${line}` : '';
      if (place === previous) return;
      previous = place;
      reduced.addMapping({
        // Without a source, a mapping only ends the previous one.
        generated: { line: mapping.generatedLine, column: mapping.generatedColumn },
        // The source is a URL, because Deno ignores a relative path to a file that the package lacks.
        ...(path && { source: `gossip:///${path}`, original: { line, column: 0 } }),
      });
    });
    writeFileSync(file, reduced.toString());
  }
}
