// Exchanges the link's code for a session, and stores that where every release of the web UI looks for it.
addEventListener('hashchange', () => location.reload()); // a new link for the same port
const code = location.hash.slice(1);
history.replaceState(null, '', location.pathname);
const response = await fetch(location.pathname, { method: 'POST', headers: { 'X-Login-Code': code } });
if (response.ok) {
  const { session, service, page } = await response.json();
  sessionStorage.setItem('kubevirt-redfish.session', JSON.stringify(session));
  localStorage.setItem('kubevirt-redfish.service', service);
  location.replace(page);
} else {
  document.querySelector('main')?.removeAttribute('hidden');
}

export {};
