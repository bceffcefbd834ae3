/** Copies a text to the clipboard, and returns a sentence that says whether it worked. */
export async function copyText(text: string): Promise<string> {
  try {
    await navigator.clipboard.writeText(text);
  } catch {
    if (!copyWithCommand(text)) return 'The browser blocked copying. Select the text and copy it.';
  }
  return 'Copied.';
}

/** execCommand is deprecated, but navigator.clipboard exists only in secure contexts. */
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
