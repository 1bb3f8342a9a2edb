// Tests building images and running containers directly on a cluster machine, bypassing Kubernetes.
import { beforeAll, expect, test } from 'vitest'
import { Terminal } from '../../terminal/testing/terminal.ts'

let terminal: Terminal
const runOnControlPlane = (line: string): string => {
  const { stdout, stderr } = terminal.type(`ssh controlplane '${line}'`)
  return stderr + stdout
}
const write = (path: string, ...lines: readonly string[]): void => {
  terminal.type(`ssh controlplane "cat > ${path}" <<'END'\n${lines.join('\n')}\nEND`)
}

beforeAll(() => {
  terminal = new Terminal(1, { kubeadm: true, practice: true, stacked: true })
  runOnControlPlane('mkdir -p /root/app')
  write('/root/app/index.html', 'own page')
  write('/root/app/Dockerfile', 'FROM nginx:alpine', 'COPY index.html /usr/share/nginx/html/', 'EXPOSE 80')
})

test('an image is built, saved, and loaded on another machine', () => {
  expect(runOnControlPlane('cd app; podman build -t web:1.0 .')).toContain(
    'Successfully tagged localhost/web:1.0',
  )
  expect(runOnControlPlane('docker images --format "{{.Repository}}:{{.Tag}}"')).toBe(
    'web:1.0\nnginx:alpine\n',
  )
  runOnControlPlane('podman save -o web.tar web:1.0; podman save --format oci-archive -o oci.tar web:1.0')
  expect(runOnControlPlane('tar -tf web.tar')).toMatch(/^manifest\.json$/m)
  expect(runOnControlPlane('tar -tf oci.tar')).toMatch(/^oci-layout$/m)
  expect(Number(runOnControlPlane('stat -c %s web.tar'))).toBeGreaterThan(10_000_000)
  runOnControlPlane('scp oci.tar node01:/tmp/')
  expect(runOnControlPlane('ssh node01 podman load -i /tmp/oci.tar')).toBe(
    'Loaded image: localhost/web:1.0\n',
  )
  runOnControlPlane('ssh node01 podman run -d --name there -p 8080:80 web:1.0')
  terminal.run(5)
  expect(runOnControlPlane('ssh node01 curl -s localhost:8080')).toBe('own page\n')
})

test('containers run alongside Kubernetes containers, and the kubelet ignores them', () => {
  write(
    '/root/app/Ticks',
    'FROM ubuntu:24.04',
    'WORKDIR /app',
    'ENV WORD=tick',
    'RUN pip install nothing',
    'RUN echo "while true; do echo \\$WORD; sleep 2; done" > run.sh && \\',
    '    chmod +x run.sh',
    'CMD ["bash", "/app/run.sh"]',
  )
  runOnControlPlane('cd app; docker build -t ticks -f Ticks .; docker run -d --name ticks ticks')
  terminal.run(20)
  expect(runOnControlPlane('docker logs --tail 1 ticks')).toBe('tick\n')
  expect(runOnControlPlane('docker ps --format "{{.Names}}"; crictl pods -q | wc -l')).toMatch(/^ticks\n\d/)
  terminal.run(120)
  runOnControlPlane('docker stop ticks')
  terminal.run(5)
  expect(runOnControlPlane('docker ps -a')).toMatch(/Exited \(\d+\) \d+ seconds ago/)
  expect(runOnControlPlane('docker rm ticks; docker ps -aq')).toBe('ticks\n')
  expect(runOnControlPlane('docker run --rm busybox sh -c "exit 3"; echo $?')).toBe('3\n')
})

test('errors in a Dockerfile fail the build', () => {
  write('/root/app/Wrong', 'FRON nginx')
  expect(runOnControlPlane('docker build -f Wrong app')).toContain(
    'parse error on line 1: unknown instruction: FRON',
  )
  write('/root/app/Missing', 'FROM nginx', 'COPY none.txt /')
  expect(runOnControlPlane('podman build -f Missing app')).toContain(
    'stat: "/none.txt": no such file or directory',
  )
  expect(runOnControlPlane('podman run no-such-image-anywhere')).toContain(
    'Error: unable to copy from source',
  )
})

test('the Docker socket is restricted to its group, and the daemon listens on the addresses in its unit', () => {
  const unit = '/lib/systemd/system/docker.service'
  const restart = 'systemctl daemon-reload; systemctl restart docker'
  expect(runOnControlPlane('stat -c "%U:%G %a" /var/run/docker.sock')).toBe('root:docker 660\n')
  expect(runOnControlPlane('useradd ann; sudo -u ann docker ps')).toContain('permission denied')
  expect(runOnControlPlane('usermod -aG docker ann; sudo -u ann docker ps')).toContain('CONTAINER ID')
  expect(runOnControlPlane(`sed -i "s|-H fd://|& -H tcp://0.0.0.0:2375|" ${unit}; ss -tlnp`)).not.toContain(
    '2375',
  )
  expect(runOnControlPlane(`${restart}; ss -tlnp`)).toMatch(/\*:2375 .*dockerd/)
  expect(runOnControlPlane(`sed -i "s| -H tcp://[^ ]*||" ${unit}; ${restart}; ss -tlnp`)).not.toContain(
    '2375',
  )
  const restartAndPrintGroup = `${restart}; stat -c %G /var/run/docker.sock`
  expect(runOnControlPlane(`chown root:root /var/run/docker.sock; ${restartAndPrintGroup}`)).toBe('root\n')
  expect(runOnControlPlane(`systemctl restart docker.socket; ${restartAndPrintGroup}`)).toBe('docker\n')
  write('/etc/docker/daemon.json', '{"group": "users"}')
  expect(
    runOnControlPlane(`sed -i "s|fd://|unix:///run/docker.sock|" ${unit}; ${restartAndPrintGroup}`),
  ).toBe('users\n')
})

test('docker requires its socket-activated daemon, whereas podman is daemonless', () => {
  expect(runOnControlPlane('systemctl stop docker; systemctl is-active docker')).toBe('inactive\n')
  expect(runOnControlPlane('docker ps -q > /dev/null; systemctl is-active docker')).toBe('active\n')
  expect(runOnControlPlane('systemctl stop docker docker.socket; docker ps')).toContain(
    'Cannot connect to the Docker daemon',
  )
  expect(runOnControlPlane('podman ps')).toContain('CONTAINER ID')
  write('/etc/docker/daemon.json', '{"hosts": ["unix:///run/docker.sock"]}')
  expect(runOnControlPlane('systemctl start docker')).toContain('Job for docker.service failed')
  expect(runOnControlPlane('journalctl -u docker')).toContain(
    'specified both as a flag and in the configuration file: hosts',
  )
  runOnControlPlane('mkdir /etc/systemd/system/docker.service.d')
  write(
    '/etc/systemd/system/docker.service.d/own.conf',
    '[Service]',
    'ExecStart=',
    'ExecStart=/usr/bin/dockerd',
  )
  expect(runOnControlPlane('systemctl start docker; docker ps')).toMatch(/^CONTAINER ID/)
})

test('a pushed image runs with its own files and command, regardless of its name and tag', () => {
  write('/root/app/Job', 'FROM busybox', 'ENV WORD=built', 'ENTRYPOINT ["printenv"]', 'CMD ["WORD"]')
  runOnControlPlane('cd app; docker build -t me/app:bad . && docker push me/app:bad')
  runOnControlPlane(
    'cd app; docker build -f Job -t me/redis:broken --push . && docker build -t me/app:wrong .',
  )
  terminal.type('kubectl run pushed --image=me/app:bad; kubectl run unpushed --image=me/app:wrong')
  terminal.type('kubectl run once --image=me/redis:broken --restart=Never')
  terminal.run(30)
  expect(terminal.type('kubectl exec pushed -- wget -qO- localhost').stdout).toBe('own page\n')
  expect(terminal.type('kubectl get pod pushed -o jsonpath={.status..image}').stdout).toBe(
    'docker.io/me/app:bad',
  )
  expect(terminal.type('kubectl logs once').stdout).toBe('built\n')
  expect(terminal.type('kubectl get pod unpushed').stdout).toMatch(/ErrImagePull|ImagePullBackOff/)
})

test.each(['image stop', 'buildx create'])('docker %s is reported as unsupported', (command) => {
  expect(runOnControlPlane(`docker ${command} web`)).toContain(`\`docker ${command}\`; supported:`)
})

test('logs --tail all prints the full log', () => {
  runOnControlPlane('docker run --name two-lines busybox sh -c "echo a; echo b"')
  expect(runOnControlPlane('docker logs --tail all two-lines')).toBe('a\nb\n')
})

test('image inspect ignores a container of the same name', () => {
  runOnControlPlane('docker run -d --name busybox busybox sleep 60')
  expect(runOnControlPlane('docker inspect busybox')).toContain('"State"')
  expect(runOnControlPlane('docker image inspect busybox')).toContain('"RepoTags"')
})

test('logs -f starts at the tail', () => {
  runOnControlPlane('docker run --name followed busybox sh -c "echo a; echo b"')
  expect(runOnControlPlane('docker logs -f --tail 1 followed')).toBe('b\n')
})
