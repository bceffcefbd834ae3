import { useState } from 'preact/hooks';

/** A button that copies a text, and says whether that worked. */
export function CopyButton({ text }: { text: string }) {
  const [status, setStatus] = useState('');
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
    if (!copyWithCommand(text)) return 'The browser blocked copying. Select the text and copy it.';
  }
  return 'Copied.';
}

/** Copies with the deprecated `execCommand`, as a fallback: `navigator.clipboard` exists only in secure contexts. */
function copyWithCommand(text: string): boolean {
  const setText = (event: ClipboardEvent) => {
    event.clipboardData?.setData('text/plain', text);
    event.preventDefault();
  };
  document.addEventListener('copy', setText);
  const isCopied = document.execCommand('copy');
  document.removeEventListener('copy', setText);
  return isCopied;
}
