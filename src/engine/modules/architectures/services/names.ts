interface Values {
  services: number;
  serviceNames: string;
}

/** Services beyond this many reuse the colours of the first ones. */
export const SERVICE_COLOURS = 8;

export const DEFAULT_SERVICE_NAMES =
  'Orders, Inventory, Payments, Shipping, Accounts, Search, Reviews, Email';

/** A monolith has no parameter for the names of the services that it contains. */
export const serviceName = (
  { serviceNames = DEFAULT_SERVICE_NAMES }: Partial<Values>,
  service: number,
): string => serviceNames.split(',').at(service)?.trim() || `Service ${service + 1}`;

export const serviceLegend = (values: Values): string[] =>
  Array.from({ length: Math.min(values.services, SERVICE_COLOURS) }, (_, service) => {
    const name = serviceName(values, service);
    return service + SERVICE_COLOURS < values.services ? `${name} and others` : name;
  });
