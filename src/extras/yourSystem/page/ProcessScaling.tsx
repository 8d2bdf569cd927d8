import type { ReactNode } from 'react';
import { MenuItem } from '../../../app/common/MenuItems.tsx';
import { ViewMenuItems } from '../../../app/common/ViewMenuItems.tsx';
import { useController } from '../../../app/playground/context.ts';
import { AddMeasuredData } from '../../../app/playground/scaling/AddMeasuredData.tsx';
import { CostCurve, ProcessCurve } from './ProcessCurve.tsx';
import { ProcessHeadline } from './ProcessHeadline.tsx';
import { useAnswer } from './useProcess.ts';
import { WhatWouldHelp } from './WhatWouldHelp.tsx';
import { useAllows } from '../../../app/playground/host.ts';

/** What stands under the curve on the Run tab. */
export const ProcessCompanion = (): ReactNode => (
  <>
    <CostCurve />
    <WhatWouldHelp />
  </>
);

/** The Scaling tab of a process: the Run tab's answer, with the curve in the picture's room. */
export function ProcessScaling(): ReactNode {
  const controller = useController();
  const { sureness } = useAnswer();
  return (
    <div className="process-scaling">
      {useAllows('document') && (
        <ViewMenuItems>
          <MenuItem
            label="Vary another parameter"
            help="Simulates the output against a step’s time or limit"
            onSelect={() => controller.setView({ scaling: { against: 'environment.seconds1' } })}
          />
          <AddMeasuredData />
        </ViewMenuItems>
      )}
      <div className="playground-finding">
        <ProcessHeadline />
      </div>
      <ProcessCurve />
      <CostCurve />
      <div className="process-advice">
        <WhatWouldHelp />
        {sureness && <p className="muted">{sureness}</p>}
      </div>
    </div>
  );
}
