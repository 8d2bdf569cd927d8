import { execFileSync } from 'node:child_process';
import { expect, it } from 'vitest';
import { root } from '../../helpers/source.ts';

// Packing empties the output folder. An incremental build would then find nothing to do and write no types.
it('builds the declarations without a cache, so that a second npm pack works', () => {
  const tsc = ['node_modules/typescript/bin/tsc', '-p', 'src/node/tools/types.json', '--showConfig'];
  const { compilerOptions } = JSON.parse(
    execFileSync(process.execPath, tsc, { cwd: root, encoding: 'utf8' }),
  );
  expect(compilerOptions).toMatchObject({ declaration: true, incremental: false });
  expect(compilerOptions.composite).not.toBe(true);
});
