import { useEffect, useState } from 'preact/hooks';
import { useFiles } from '../../files.ts';
import { type Contents, contentsOf } from './contents.ts';

/** An opened file, with a summary of its resources (`contents`) and its raw bytes (`content`). */
export interface Given {
  readonly name: string;
  readonly size: number;
  readonly contents: Contents;
  readonly content: Uint8Array<ArrayBuffer>;
}

/**
 * The maximum total size of the opened files, in bytes. The server accepts 32 MiB, which must also hold the YAML file
 * that the form generates.
 */
export const LARGEST_FILES = 31 * 2 ** 20;

/** Returns the opened files; null while they are being read. */
export function useContents(): readonly Given[] | null {
  const files = useFiles();
  const [read, setRead] = useState<{ files: readonly File[]; given: Given[] }>();
  useEffect(() => {
    let isOld = false;
    Promise.all(files.map(look)).then((given) => {
      if (!isOld) setRead({ files, given });
    });
    return () => {
      isOld = true;
    };
  }, [files]);
  return read?.files === files ? read.given : files.length === 0 ? [] : null;
}

async function look(file: File): Promise<Given> {
  const { name, size } = file;
  const empty = new Uint8Array();
  try {
    const contents = await contentsOf(file);
    const isSmall = size <= LARGEST_FILES;
    return { name, size, contents, content: isSmall ? await bytesOf(file) : empty };
  } catch (error) {
    // The file was deleted, or is a folder.
    const problem = `Cannot read the file: ${(error as Error).message}`;
    return { name, size, contents: { graphs: [], simulations: [], problem }, content: empty };
  }
}

async function bytesOf(file: File): Promise<Uint8Array<ArrayBuffer>> {
  return new Uint8Array(await file.arrayBuffer());
}
