import { useState } from 'preact/hooks';

/** Whether there is a clipboard. Browsers offer none over plain HTTP, except on localhost. */
export const CAN_COPY = globalThis.navigator?.clipboard !== undefined;

/** A button that copies a text, and says whether that worked. Renders nothing without a clipboard. */
export function CopyButton({ text }: { text: string }) {
  const [status, setStatus] = useState('');
  if (!CAN_COPY) return null;
  return (
    <>
      <button type="button" onClick={() => copyText(text).then(setStatus)}>
        Copy
      </button>
      <span role="status" class="quiet">
        {status}
      </span>
    </>
  );
}

/** Copies a string to the clipboard, and returns a status message for the user. */
export async function copyText(text: string): Promise<string> {
  try {
    await navigator.clipboard.writeText(text);
  } catch {
    return 'The browser blocked copying. Select the text and copy it.';
  }
  return 'Copied.';
}
