import type { ComponentProps, ReactNode } from 'react';
import { MenuGroup } from '../../common/MenuItems.tsx';
import { ViewMenuItems } from '../../common/ViewMenuItems.tsx';
import { BreakdownChart } from './BreakdownChart.tsx';
import { LawChart } from './LawChart.tsx';
import { LawTable } from './LawTable.tsx';
import { QuantityChart } from './QuantityChart.tsx';

export interface SecondChart {
  /** A second quantity of the runs. It takes the place of the `parts`. */
  beside?: Pick<ComponentProps<typeof QuantityChart>, 'quantity' | 'designs'>;
  /** The measure split into its parts. */
  parts?: Omit<ComponentProps<typeof BreakdownChart>, 'x' | 'taken' | 'caption'>;
}

interface LawDisplayProps extends ComponentProps<typeof LawChart>, SecondChart {
  /** The caption of the second chart. Default: that of the first. */
  method?: string;
  isBusy?: boolean;
}

/** Curves with their laws, a second chart for their cause, and the table of laws in the View menu. */
export function LawDisplay({ beside, parts, method, isBusy, ...chart }: LawDisplayProps): ReactNode {
  const { curves, failing = [], x, subject } = chart;
  const caption = method ?? chart.caption;
  return (
    <>
      <div className="scaling-charts" aria-busy={isBusy}>
        {curves.length + failing.length > 0 && <LawChart {...chart} />}
        {beside && beside.designs.length > 0 && <QuantityChart {...beside} x={x} caption={caption} />}
        {!beside && parts && (
          <BreakdownChart {...parts} x={x} taken={curves.map(({ colour }) => colour)} caption={caption} />
        )}
      </div>
      {curves.some(({ fit }) => fit) && (
        <ViewMenuItems>
          <MenuGroup label="Fitted laws" keywords="Amdahl, USL, exponent, parameters">
            <LawTable curves={curves} format={subject.format} />
          </MenuGroup>
        </ViewMenuItems>
      )}
    </>
  );
}
