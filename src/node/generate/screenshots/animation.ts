/** The README's animation: the start page learns its picture, is deceived by liars, and recovers. */
import { writeFile } from 'node:fs/promises';
import { defaultExample } from '../../../content/examples/index.ts';
import { Driver } from './driver.ts';
import { captureWebp, type Shot, waitUntilIdle } from './capture.ts';

const CLIP = { x: 0, y: 48, width: 1280, height: 672, scale: 0.625 };
const QUALITY = 45;
const FRAME_MS = 300;
/** Not a whole number of rounds, so that the messages move from frame to frame. */
const FRAME_SECONDS = 2.1;
const SCENES = [
  { frames: 14 },
  { frames: 10, switchesOn: 'Liars' },
  { frames: 14, switchesOn: 'Drop outliers' },
];

const littleEndian = (size: number, ...values: number[]): Buffer =>
  Buffer.from(values.flatMap((value) => Array.from({ length: size }, (_, i) => (value >> (8 * i)) & 255)));

/** A RIFF chunk, padded to an even length. */
function chunk(name: string, ...parts: Buffer[]): Buffer {
  const body = Buffer.concat(parts);
  return Buffer.concat([
    Buffer.from(name),
    littleEndian(4, body.length),
    body,
    Buffer.alloc(body.length % 2),
  ]);
}

/** Joins lossy WebP stills of one size into an animation that loops. */
function animate(stills: readonly Buffer[]): Buffer {
  const animationFlag = 2;
  const size = littleEndian(3, CLIP.width * CLIP.scale - 1, CLIP.height * CLIP.scale - 1);
  const frames = stills.map((still) =>
    chunk(
      'ANMF',
      littleEndian(3, 0, 0),
      size,
      littleEndian(4, FRAME_MS),
      still.subarray(still.indexOf('VP8 ')),
    ),
  );
  const header = chunk('VP8X', littleEndian(4, animationFlag), size);
  return chunk('RIFF', Buffer.from('WEBP'), header, chunk('ANIM', Buffer.alloc(6)), ...frames);
}

export const animationShot: Shot = {
  name: 'animation',
  group: 'manual',
  async take(page, address) {
    const playground = new Driver(page, address);
    const { duration = 1 } = defaultExample.document.view;
    const stills: Buffer[] = [];
    await playground.open();
    for (const { frames, switchesOn } of SCENES) {
      if (switchesOn) await page.getByRole('switch', { name: switchesOn }).check();
      await page.mouse.move(0, 0);
      for (let frame = 0; frame < frames; frame++) {
        await playground.seek(Number((((stills.length + 1) * FRAME_SECONDS) / duration).toFixed(3)));
        await page.evaluate(() => document.querySelector<HTMLElement>(':focus')?.blur());
        await waitUntilIdle(page);
        stills.push(await captureWebp(page, CLIP, QUALITY));
      }
    }
    await writeFile(
      new URL('../../../../public/docs/images/animation.webp', import.meta.url),
      animate(stills),
    );
  },
};
