# Runs workers on Kubernetes 1.33 or later. Change the database address and the image.
# See docs/workers.md in the course package.
apiVersion: v1
kind: Secret
metadata:
  name: course-database
stringData:
  COURSE_DATABASE: postgres://course:PASSWORD@database.example.org/course
---
apiVersion: batch/v1
kind: Job
metadata:
  name: course-worker
spec:
  # The number of workers. Without `completions`, the Job is a work queue: each worker detects when everything is graded. Once one
  # exits successfully, no new ones start, and the Job completes when they have all exited.
  parallelism: 4
  # If the database is unreachable, all workers fail at once, so this allows three tries each.
  backoffLimit: 12
  podFailurePolicy:
    rules:
      # Losing a worker along with its node doesn't count as a failure.
      - action: Ignore
        onPodConditions:
          - type: DisruptionTarget
  template:
    spec:
      # A failed Pod is replaced by a new one, so you can still read its log.
      restartPolicy: Never
      # Lets a running grading job finish before the worker stops.
      terminationGracePeriodSeconds: 60
      automountServiceAccountToken: false
      # Even root in this Pod is unprivileged on the node. Kubernetes requires this for `procMount`.
      hostUsers: false
      containers:
        - name: worker
          image: registry.example.org/course-worker
          # One grading job per requested CPU. Without --jobs, the worker would use every CPU on the node.
          args: [class, work, --jobs, "2"]
          envFrom:
            - secretRef:
                name: course-database
          resources:
            # No CPU limit, because a throttled worker could exceed an exercise's time limit.
            requests:
              cpu: "2"
              memory: 2Gi
            limits:
              memory: 4Gi
          securityContext:
            runAsNonRoot: true
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
            # Bubblewrap creates namespaces and mounts, which the runtime's default seccomp profile blocks. If you can put
            # seccomp.json on your nodes, use it: type: Localhost, localhostProfile: seccomp.json
            seccompProfile:
              type: Unconfined
            # The runtime's AppArmor profile blocks all mounts.
            appArmorProfile:
              type: Unconfined
            # Each sandbox mounts its own /proc, which the kernel doesn't allow while parts of the container's /proc are masked.
            procMount: Unmasked
          volumeMounts:
            - name: tmp
              mountPath: /tmp
      volumes:
        - name: tmp
          emptyDir: {}
