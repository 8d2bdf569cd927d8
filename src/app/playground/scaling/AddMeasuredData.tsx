import { type ReactNode, useRef } from 'react';
import { MenuItem } from '../../common/MenuItems.tsx';
import { showError } from '../../common/store/errors.ts';
import { openOwnFiles } from '../../common/store/handover.ts';
import { useController } from '../context.ts';

/** The menu's entry for a file of measurements. Their readers load once a file is chosen. */
export function AddMeasuredData(): ReactNode {
  const controller = useController();
  const input = useRef<HTMLInputElement>(null);
  const open = async (file: File): Promise<void> => {
    if (await openOwnFiles([file])) return;
    const { openMeasurements } = await import('./store/measurements.ts');
    await openMeasurements(controller, file, { adds: true });
  };
  return (
    <>
      <MenuItem
        label="Add measured data"
        help="A table of sizes and values, or the output of a benchmark tool"
        keywords="fit, csv, import, benchmark"
        onSelect={() => input.current?.click()}
      />
      <input
        ref={input}
        type="file"
        hidden
        onChange={({ target }) => {
          const file = target.files?.[0];
          if (file) open(file).catch(showError);
          target.value = '';
        }}
      />
    </>
  );
}
