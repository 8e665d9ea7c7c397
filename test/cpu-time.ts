/** The CPU time of this process in milliseconds. Unlike the clock, it does not depend on other load on the machine. */
export function readCpuTime(): number {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1000;
}
