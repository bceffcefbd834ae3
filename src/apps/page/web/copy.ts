/** Copies a text to the clipboard, and returns a sentence that says whether it worked. */
export async function copyText(text: string): Promise<string> {
  try {
    await navigator.clipboard.writeText(text);
    return 'Copied.';
  } catch {
    return 'The browser blocked copying. Select the text and copy it.';
  }
}
