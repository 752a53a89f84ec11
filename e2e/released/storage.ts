/** Reads and restores the site's browser storage. */
import type { Page } from '@playwright/test';
import type { StoredFiles } from '#runtime/testing/packed-files.ts';

/** Navigates to a blank same-origin page, which holds no files open. */
export async function leavePlayground(page: Page): Promise<void> {
  await page.route('**/blank', async (route) =>
    route.fulfill({ contentType: 'text/html', body: '<link rel="icon" href="data:,">' }),
  );
  await page.goto('./blank');
}

/** Returns all files that the site has stored. No playground page may be open. */
export async function readStorage(page: Page): Promise<StoredFiles> {
  const entries = await page.evaluate(async () => {
    const found: [string, string][] = [];
    const visit = async (folder: FileSystemDirectoryHandle, path: string): Promise<void> => {
      for await (const [name, handle] of folder.entries()) {
        const here = path === '' ? name : `${path}/${name}`;
        if (handle instanceof FileSystemDirectoryHandle) await visit(handle, here);
        else if (handle instanceof FileSystemFileHandle) {
          const bytes = new Uint8Array(await (await handle.getFile()).arrayBuffer());
          let text = '';
          for (const byte of bytes) text += String.fromCharCode(byte);
          found.push([here, btoa(text)]);
        }
      }
    };
    await visit(await navigator.storage.getDirectory(), '');
    return found;
  });
  return new Map(
    entries.map(([path, text]) => [path, new Uint8Array(Buffer.from(text, 'base64'))]),
  );
}

/** Writes files into the site's storage. No playground page may be open. */
export async function writeStorage(page: Page, files: StoredFiles): Promise<void> {
  const entries = [...files].map(
    ([path, bytes]) => [path, Buffer.from(bytes).toString('base64')] as const,
  );
  await page.evaluate(async (given) => {
    for (const [path, text] of given) {
      const names = path.split('/');
      let folder = await navigator.storage.getDirectory();
      for (const name of names.slice(0, -1))
        folder = await folder.getDirectoryHandle(name, { create: true });
      const file = await folder.getFileHandle(names.at(-1) ?? '', { create: true });
      const writable = await file.createWritable();
      await writable.write(Uint8Array.from(atob(text), (char) => char.charCodeAt(0)));
      await writable.close();
    }
  }, entries);
}
