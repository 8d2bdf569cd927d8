/** The README's animations. */
import { writeFile } from 'node:fs/promises';
import { DESIGN_LINK } from '../../../document/links/fragment.ts';
import { Driver } from './driver.ts';
import { captureWebp, type Shot, waitUntilIdle } from './capture.ts';

const CLIP = { x: 0, y: 48, width: 1280, height: 672, scale: 0.625 };
const QUALITY = 70;
const FRAME_MS = 700;
/** The share of the timeline at which the groups are shown, while they still learn. */
const SHOWN_AT = 0.3;
/** Where the slider is held for each frame, as a share of its track. */
const HELD_AT = [0.7, 0.5, 0.3, 0.15, 0.02, 0.15, 0.3, 0.4, 0.5, 0.6, 0.7, 0.85];
/** The buttons that lead from each design to the next. */
const TEAM_DESIGNS = [[], ['Gossip', 'Specialists'], ['Hub', 'Orchestrator']];
/** Each design plays in real time for `frames`, from the second `start` of its `duration`. */
const TEAM_CLIP = { start: 30, duration: 60, frames: 12, frameMs: 110, quality: 40 };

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
function animate(stills: readonly Buffer[], frameMs: number): Buffer {
  const animationFlag = 2;
  const size = littleEndian(3, CLIP.width * CLIP.scale - 1, CLIP.height * CLIP.scale - 1);
  const frames = stills.map((still) =>
    chunk(
      'ANMF',
      littleEndian(3, 0, 0),
      size,
      littleEndian(4, frameMs),
      still.subarray(still.indexOf('VP8 ')),
    ),
  );
  const header = chunk('VP8X', littleEndian(4, animationFlag), size);
  return chunk('RIFF', Buffer.from('WEBP'), header, chunk('ANIM', Buffer.alloc(6)), ...frames);
}

const save = (name: string, stills: readonly Buffer[], frameMs: number): Promise<void> =>
  writeFile(
    new URL(`../../../../public/docs/images/${name}.webp`, import.meta.url),
    animate(stills, frameMs),
  );

/** The start page's group grows while Agents is dragged. */
const growthShot: Shot = {
  name: 'animation',
  group: 'manual',
  async take(page, address) {
    const playground = new Driver(page, address);
    const stills: Buffer[] = [];
    await playground.open();
    await playground.seek(SHOWN_AT);
    const slider = page.getByRole('slider', { name: 'Agents' }).and(page.locator('input'));
    const track = await slider.boundingBox();
    if (!track) throw new Error('The start page shows no slider named Agents.');
    await slider.hover();
    await page.mouse.down();
    for (const share of HELD_AT) {
      await page.mouse.move(track.x + share * track.width, track.y + track.height / 2);
      await page.waitForTimeout(FRAME_MS);
      await playground.settle();
      await waitUntilIdle(page);
      stills.push(await captureWebp(page, CLIP, QUALITY));
    }
    await save('animation', stills, FRAME_MS);
  },
};

/** Three teams at work, one after the other. */
const teamShot: Shot = {
  name: 'team-animation',
  group: 'manual',
  async take(page, address) {
    const { start, duration, frames, frameMs, quality } = TEAM_CLIP;
    const playground = new Driver(page, address);
    const stills: Buffer[] = [];
    await playground.open(DESIGN_LINK);
    for (const buttons of TEAM_DESIGNS) {
      for (const name of buttons) await playground.click(name);
      await page.mouse.move(0, 0);
      await page.getByRole('button', { name: /^Try\b/ }).waitFor();
      for (let frame = 0; frame < frames; frame++) {
        await playground.seek(Number(((start + (frame * frameMs) / 1000) / duration).toFixed(5)));
        await page.getByRole('slider', { name: 'Time', exact: true }).blur();
        await waitUntilIdle(page);
        stills.push(await captureWebp(page, CLIP, quality));
      }
    }
    await save('team-animation', stills, frameMs);
  },
};

export const animationShots = [growthShot, teamShot];
