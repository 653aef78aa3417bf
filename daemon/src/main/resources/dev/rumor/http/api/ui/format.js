// Numbers, times and lists as text.
import { nodeTime } from "./api.js";

export const number = new Intl.NumberFormat("en");

export const plural = (count, noun) => `${number.format(count)} ${noun}${count === 1 ? "" : "s"}`;

export function formatDuration(ms) {
  if (ms < 1) return `${ms.toFixed(2)} ms`;
  if (ms < 10) return `${ms.toFixed(1)} ms`;
  if (ms < 1000) return `${Math.round(ms)} ms`;
  if (ms < 60_000) return `${(ms / 1000).toFixed(ms < 10_000 ? 1 : 0)} s`;
  return ms < 3_600_000 ? `${Math.floor(ms / 60_000)} min` : `${Math.floor(ms / 3_600_000)} h`;
}

export const list = names => names.length < 4 ? names.join(names.length === 2 ? " and " : ", ") : `${names.slice(0, 3).join(", ")} and ${names.length - 3} more`;

export function formatSize(bytes) {
  if (bytes < 1024) return `${bytes} B`;
  return bytes < 1024 ** 2 ? `${(bytes / 1024).toFixed(1)} KiB` : `${(bytes / 1024 ** 2).toFixed(1)} MiB`;
}

export function formatAge(time) {
  const seconds = Math.floor((nodeTime() - Date.parse(time)) / 1000);
  const [unit, name] = [[86_400, "d"], [3600, "h"], [60, "min"], [1, "s"]].find(([each]) => seconds >= each) ?? [];
  return unit ? `${Math.floor(seconds / unit)} ${name} ago` : "now";
}

export const formatTime = time => new Date(time).toLocaleString();

export const shorten = (text, length = 600) => text.length > length ? `${text.slice(0, length)}…` : text || "(empty)";

export const pairs = (object = {}) => Object.entries(object).map(([name, value]) => value ? `${name}=${value}` : name);
