import { useEffect, useState } from 'preact/hooks';
import { useFiles } from '../../files.ts';
import { type Contents, readContents } from './contents.ts';

/** An opened file, with a summary of its resources (`contents`) and its raw bytes (`content`). */
export interface OpenedFile {
  readonly name: string;
  readonly size: number;
  readonly contents: Contents;
  readonly content: Uint8Array<ArrayBuffer>;
}

/**
 * The maximum total size of the opened files, in bytes. The server accepts up to 32 MiB of files per request, and 1 MiB
 * of that is reserved for the YAML file that the form generates.
 */
export const MAX_UPLOAD_BYTES = 31 * 2 ** 20;

/** Returns the opened files; null while they are being read. */
export function useContents(): readonly OpenedFile[] | null {
  const files = useFiles();
  const [read, setRead] = useState<{ files: readonly File[]; given: OpenedFile[] }>();
  useEffect(() => {
    let isStale = false;
    Promise.all(files.map(readOpenedFile)).then((given) => {
      if (!isStale) setRead({ files, given });
    });
    return () => {
      isStale = true;
    };
  }, [files]);
  return read?.files === files ? read.given : files.length === 0 ? [] : null;
}

async function readOpenedFile(file: File): Promise<OpenedFile> {
  const { name, size } = file;
  const empty = new Uint8Array();
  try {
    const contents = await readContents(file);
    const isSmall = size <= MAX_UPLOAD_BYTES;
    return { name, size, contents, content: isSmall ? await readBytes(file) : empty };
  } catch (error) {
    // The file was deleted, or is a folder.
    const problem = `Cannot read the file: ${(error as Error).message}`;
    return { name, size, contents: { graphs: [], simulations: [], problem }, content: empty };
  }
}

async function readBytes(file: File): Promise<Uint8Array<ArrayBuffer>> {
  return new Uint8Array(await file.arrayBuffer());
}
