import type { Page } from '@playwright/test';

/** Holds back what the page sends to its workers, as a busy device does. Returns a function that sends it. */
export async function holdWorkerMessages(page: Page) {
  const hold = await page.evaluateHandle(() => {
    const post = Worker.prototype.postMessage;
    const held: (() => void)[] = [];
    Worker.prototype.postMessage = function (...message: unknown[]) {
      held.push(() => Reflect.apply(post, this, message));
    };
    return () => {
      Worker.prototype.postMessage = post;
      for (const send of held) send();
    };
  });
  return () => hold.evaluate((release) => release());
}
