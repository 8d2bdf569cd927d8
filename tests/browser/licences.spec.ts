import { readFileSync } from 'node:fs';
import { expect, test } from './lab.ts';

const oneLine = (text: string): string => text.replaceAll(/[\s*]+/g, ' ').trim();

test('Help links to the notices of the packages, code and data', async ({ page, request, address }) => {
  await page.goto(`${address}#overview`);
  await page.getByRole('heading', { level: 1 }).waitFor();
  await page.keyboard.press('?');
  const link = page.getByRole('navigation', { name: 'Help pages' }).getByRole('link', { name: 'Licences' });
  await expect(link).toHaveAttribute('href', `${address}licences.txt`);
  const text = await (await request.get(`${address}licences.txt`)).text();

  for (const name of ['react-dom', 'd3-scale', 'comlink', '@fontsource/source-serif-4'])
    expect(text).toContain(`\n${name} `);
  const [fdlibm] = /Copyright[^]*?preserved\./.exec(readFileSync('src/engine/math/index.ts', 'utf8')) ?? [];
  expect(oneLine(text)).toContain(oneLine(fdlibm ?? 'the notice of fdlibm'));
  const data = [
    '2023 CRUXEval Team',
    '2023 SALT',
    'Best-of-Infinity',
    'DELEGATE-52',
    'CC BY 4.0',
    'Choi et al.',
  ];
  for (const notice of data) expect(text).toContain(notice);
});
